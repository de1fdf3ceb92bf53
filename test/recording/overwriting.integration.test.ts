import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../support/app.ts';
import { programArguments } from '../support/program.ts';

const SCRIPT = JSON.stringify({ system: 'single-copy', seed: 1, nodes: 2, steps: [], until: 1000 });

function run(program, ...args) {
  const command = [...programArguments(`server/cli/${program}.ts`), ...args];
  return spawnSync(process.execPath, command, { encoding: 'utf8' });
}

const refusal = (text) => ({ status: 2, stderr: expect.stringContaining(text) });

test('a command overwrites neither its input nor its other output', { timeout: 120_000 }, async () => {
  const folder = await temporaryFolder();
  const [script, recording, link] = ['script.json', 'run.jsonl', 'link.jsonl'].map((name) =>
    path.join(folder, name),
  );
  writeFileSync(script, SCRIPT);
  expect(run('simulate', script, '--record', script)).toMatchObject(refusal('is the script'));
  expect(readFileSync(script, 'utf8')).toBe(SCRIPT);

  expect(run('simulate', script, '--record', recording, '--history', recording)).toMatchObject(
    refusal('is the file of --record'),
  );
  expect(existsSync(recording)).toBe(false);

  expect(run('simulate', script, '--record', recording).status).toBe(0);
  const recorded = readFileSync(recording, 'utf8');
  symlinkSync(recording, link);
  expect(run('replay', recording, '--history', link)).toMatchObject(refusal('is the recording'));
  expect(readFileSync(recording, 'utf8')).toBe(recorded);
});
