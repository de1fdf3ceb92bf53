import { execFileSync } from 'node:child_process';
import path from 'node:path';

/** A test file, by its path from the root, in one of the projects of vitest.config.ts. It can be in two. */
export type TestFile = { readonly project: string; readonly file: string };

export function listTestFiles(root: string): TestFile[] {
  const args = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--json'];
  const output = execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity });
  const listed = JSON.parse(output) as readonly { readonly projectName: string; readonly file: string }[];
  return listed.map(({ projectName, file }) => ({
    project: projectName,
    file: path.relative(root, file).replaceAll(path.sep, '/'),
  }));
}
