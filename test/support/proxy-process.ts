import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { onTestFinished } from 'vitest';
import { until } from './app.ts';

/** Runs a proxy until the test ends. Resolves to its URL once it answers on `port`. */
export async function runProxy(program: string, args: readonly string[], port: number): Promise<string> {
  const child = spawn(program, args);
  let output = '';
  child.stderr.on('data', (bytes: Buffer) => (output += bytes.toString()));
  await once(child, 'spawn');
  onTestFinished(() => void child.kill('SIGKILL'));
  const url = `http://127.0.0.1:${port}`;
  await until(`${program} listens`, () => {
    if (child.exitCode !== null) throw new Error(`${program}: ${output}`);
    return fetch(url).then(
      () => true,
      () => false,
    );
  });
  return url;
}
