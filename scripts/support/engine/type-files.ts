import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** The engines that have a file of types, in ascending order. Any other has the types of the engine before it. */
export function enginesWithTypes(folder: string): number[] {
  return readdirSync(folder)
    .filter((file) => /^\d+\.d\.ts$/.test(file))
    .map((file) => parseInt(file, 10))
    .sort((a, b) => a - b);
}

/** Writes a new engine's types, unless they equal those of the previous engine. */
export function writeTypesIfChanged(folder: string, engine: number, types: string): void {
  const fileOf = (number: number) => path.join(folder, `${number}.d.ts`);
  const previous = enginesWithTypes(folder).at(-1);
  if (previous !== undefined && readFileSync(fileOf(previous), 'utf8') === types) return;
  writeFileSync(fileOf(engine), types, { flag: 'wx' });
}
