import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { onTestFinished } from 'vitest';

const root = path.join(import.meta.dirname, '../..');

export type RunningExample = {
  /** What it has printed so far, errors included. */
  readonly output: () => string;
  readonly exitCode: Promise<number | null>;
};

/** Runs the listing of a manual page that begins with the comment `// NAME`, as a process that ends with the test. */
export function runExample(page: string, name: string, env: Record<string, string>): RunningExample {
  const listings = readFileSync(path.join(root, page), 'utf8').matchAll(/^```js\n([^]*?)^```$/gm);
  const [, source] = [...listings].find(([, text]) => text.startsWith(`// ${name}\n`));
  const child = spawn(process.execPath, ['--input-type=module', '--eval', source], { cwd: root, env });
  onTestFinished(() => void child.kill());
  let output = '';
  child.stdout.on('data', (text) => (output += text));
  child.stderr.on('data', (text) => (output += text));
  return { output: () => output, exitCode: new Promise((resolve) => child.on('close', resolve)) };
}
