import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { recordSystems } from '#scripts/support/engine/record-systems.ts';
import { registerEngine } from '#scripts/support/engine/registry.ts';
import { writeTypesIfChanged } from '#scripts/support/engine/type-files.ts';
import { engine } from '#shared/engine/engine.ts';
import { readRecording } from '#shared/recording/read.ts';
import { endOf } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import { temporaryFolder } from '../support/app.ts';
import { compressFixtures, listFixtures, readFixture, unpackFixtures } from '../support/fixture-files.ts';

const readText = (...segments: string[]) => readFileSync(path.join(...segments), 'utf8');

test('an engine gets a file of types only if they differ from the previous engine’s', async () => {
  const folder = await temporaryFolder();
  writeFileSync(path.join(folder, 'registry.json'), '{}');
  const typesByEngine = { 8: 'first', 9: 'first', 10: 'second', 11: 'second', 12: 'first' };
  for (const [number, types] of Object.entries(typesByEngine)) {
    writeTypesIfChanged(folder, Number(number), types);
    registerEngine(Number(number), { version: `0.${number}.0`, commit: '', sha256: '' }, folder);
  }
  const files = ['8.d.ts', '10.d.ts', '12.d.ts'];
  expect(readdirSync(folder).sort()).toEqual([...files, 'index.ts', 'registry.json'].sort());
  expect(files.map((file) => readText(folder, file))).toEqual(['first', 'second', 'first']);
  const index = readText(folder, 'index.ts');
  expect(index.match(/\d+\.d\.ts/g)).toEqual(files);
  expect(index).toContain('= [8, 9, 10, 11, 12];');
  expect(index).toContain('Released = Engine8 | Engine10 | Engine12;');
});

test('a new golden recording is gzipped, and replays to its digest', async () => {
  const folder = await temporaryFolder();
  writeFileSync(path.join(folder, 'digests.json'), '{}');
  recordSystems(folder, { ...engine, systems: engine.systems.filter(({ id }) => id === 'single-copy') });
  const name = `single-copy-${engine.number}.jsonl`;
  expect(readdirSync(folder).sort()).toEqual(['digests.json', `${name}.gz`]);
  expect(listFixtures(folder)).toEqual(['digests.json', name]);
  const { recording } = readRecording(readFixture(path.join(folder, name)).toString());
  const digest = new Replay(recording).play(endOf(recording)).world.digest();
  expect(JSON.parse(readText(folder, 'digests.json'))).toEqual({ [name]: digest });
});

test('a folder of fixtures unpacks to the same bytes before and after it is gzipped', async () => {
  const folder = await temporaryFolder();
  const files = {
    'class.json': Buffer.from('{"name":"Zoë"}\r\n'),
    [path.join('data', 'empty.jsonl')]: Buffer.alloc(0),
    [path.join('data', 'class.zip')]: Buffer.from([0x50, 0x4b, 0xff]),
  };
  const unpack = async () => {
    const copy = await temporaryFolder();
    unpackFixtures(folder, copy);
    return Object.fromEntries(Object.keys(files).map((name) => [name, readFileSync(path.join(copy, name))]));
  };
  mkdirSync(path.join(folder, 'data'));
  for (const [name, bytes] of Object.entries(files)) writeFileSync(path.join(folder, name), bytes);
  expect(await unpack()).toEqual(files);
  compressFixtures(folder);
  expect(readdirSync(folder).sort()).toEqual(['class.json.gz', 'data']);
  expect(await unpack()).toEqual(files);
});
