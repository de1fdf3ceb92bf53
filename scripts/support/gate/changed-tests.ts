import { readFileSync } from 'node:fs';
import path from 'node:path';
import { changedSince, lastCommitOf, textAt } from '../working-tree.ts';
import { ROTATION_FILE } from './rotation.ts';

/** A whole import statement, which may span several lines. */
const IMPORT = /^import\s[^;]*;$/gm;

/**
 * The commit that last advanced the rotation. An advance that is not committed yet counts as made in HEAD, so that
 * committing it changes nothing. Null without Git's history.
 */
export function lastAdvance(root: string): string | null {
  const commit = lastCommitOf(root, ROTATION_FILE);
  if (commit === null) return null;
  return changedSince(root, 'HEAD').includes(ROTATION_FILE) ? 'HEAD' : commit;
}

/**
 * Those of `tests` that differ from their version in `commit`, the largest change first. Only the two texts count, so
 * the result is the same whether a change is committed or not. Imports and indentation are ignored, because moving a
 * module changes them in hundreds of files.
 */
export function changedTests(root: string, commit: string, tests: readonly string[]): string[] {
  const changed = new Set(changedSince(root, commit));
  const sizeOfChange = (test: string): number =>
    countChangedLines(
      codeLines(textAt(root, commit, test)),
      codeLines(readFileSync(path.join(root, test), 'utf8')),
    );
  return tests
    .filter((test) => changed.has(test))
    .map((test) => ({ test, size: sizeOfChange(test) }))
    .filter(({ size }) => size > 0)
    .sort((a, b) => b.size - a.size)
    .map(({ test }) => test);
}

function codeLines(text: string): string[] {
  const lines = text.replace(IMPORT, '').split('\n');
  return lines.map((line) => line.trim()).filter((line) => line !== '');
}

/** The lines that were added or removed. Lines that only changed their order count as one. */
function countChangedLines(before: readonly string[], after: readonly string[]): number {
  if (before.join('\n') === after.join('\n')) return 0;
  const surplus = new Map<string, number>();
  for (const line of before) surplus.set(line, (surplus.get(line) ?? 0) - 1);
  for (const line of after) surplus.set(line, (surplus.get(line) ?? 0) + 1);
  return Math.max(
    1,
    [...surplus.values()].reduce((sum, count) => sum + Math.abs(count), 0),
  );
}
