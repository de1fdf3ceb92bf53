import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { RELEASED } from '#shared/engine/released.ts';

const root = path.join(import.meta.dirname, '../..');
const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const registry = JSON.parse(read('shared/engine/released/registry.json'));

test.each(RELEASED)('nobody has edited engine %i since it was released', (number) => {
  const text = read(`client/public/engines/${number}.js`);
  expect(createHash('sha256').update(text).digest('hex')).toBe(registry[number].sha256);
});

test('every released engine is there, and no other', () => {
  const files = readdirSync(path.join(root, 'client/public/engines'));
  expect(files.sort()).toEqual(RELEASED.map((number) => `${number}.js`).sort());
  expect(Object.keys(registry).map(Number)).toEqual(RELEASED);
});

test('a version that is no development version has released its engine', () => {
  const { version } = JSON.parse(read('package.json')) as { version: string };
  expect(
    version.endsWith('-dev') || RELEASED.includes(ENGINE_NUMBER),
    `engine ${ENGINE_NUMBER} is unreleased: give package.json the next version with "-dev", or run npm run release`,
  ).toBe(true);
});
