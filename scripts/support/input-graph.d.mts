/** The part of input-graph.mjs that TypeScript files use. */
export class InputGraph {
  constructor(sources: ReadonlyMap<string, string>);
  inputsOf(file: string): string[];
}
