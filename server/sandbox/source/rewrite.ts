import type { Node } from 'acorn';

/** Code to put before and after a node. It must have no line breaks, so that line numbers stay. */
export type Wrapper = readonly [node: Pick<Node, 'start' | 'end'>, before: string, after: string];

export type Rewritten = {
  readonly code: string;
  /** Maps an offset in `code` to one in the original text. */
  readonly originalOffset: (offset: number) => number;
};

/** Applies wrappers. Of two around the same range, the earlier is the outer one. */
export function rewrite(text: string, wrappers: readonly Wrapper[]): Rewritten {
  const outerFirst = [...wrappers].sort(([a], [b]) => a.start - b.start || b.end - a.end);
  const insertions = [
    ...outerFirst.map(([{ end }, , after]) => [end, after] as const).reverse(),
    ...outerFirst.map(([{ start }, before]) => [start, before] as const),
  ].sort(([a], [b]) => a - b);
  const pieces = insertions.map(
    ([position, added], index) => text.slice(insertions[index - 1]?.[0] ?? 0, position) + added,
  );
  return {
    code: pieces.join('') + text.slice(insertions.at(-1)?.[0] ?? 0),
    originalOffset: (offset) =>
      insertions.reduce(
        (rest, [position, { length }]) => (rest > position ? Math.max(position, rest - length) : rest),
        offset,
      ),
  };
}
