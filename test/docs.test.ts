import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { readConfig } from '#server/config.ts';
import { CHAIN_START, decodeLine } from '#shared/recording/codec.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { parseScript } from '#shared/simulate/script.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { httpText } from '#scripts/support/http-text.ts';

const root = path.join(import.meta.dirname, '..');
const docs = path.join(root, 'docs');
const documents = readdirSync(docs, { recursive: true, encoding: 'utf8' }).filter((file) =>
  file.endsWith('.md'),
);
const read = (file: string): string => readFileSync(file, 'utf8');

test('docs/reference/http.md is what the route table says (npm run docs writes it)', () => {
  expect(read(path.join(docs, 'reference/http.md'))).toBe(httpText());
});

test('docs/operating/configuration.md has every setting with its default', () => {
  const text = read(path.join(docs, 'operating/configuration.md'));
  for (const [key, value] of Object.entries(readConfig({}))) {
    const row = text.split('\n').find((line) => line.startsWith('|') && line.includes(`\`${key}\``));
    expect(row, key).toContain(Array.isArray(value) ? '' : String(value));
  }
});

test('docs/reference/formats.md shows a recording as it is written, with its chain', () => {
  const text = read(path.join(docs, 'reference/formats.md'));
  const lines = [...text.matchAll(/^\{"chain":.*\}$/gm)].map(([line]) => line).slice(0, 3);
  const chains: string[] = [];
  for (const line of lines) chains.push(decodeLine(line, chains.at(-1) ?? CHAIN_START).chain);
  expect(chains).toHaveLength(3);
  expect(text).toContain(`chain    ${chains[0] ?? ''}\n`);
});

describe.each([...documents.map((name) => `docs/${name}`), 'README.md', 'CONTRIBUTING.md', 'CHANGELOG.md'])(
  '%s',
  (name) => {
    const text = read(path.join(root, name));

    test('names only files that are there', () => {
      const paths = [
        ...text.matchAll(/(?:`|\]\()((?:shared|server|client|test|docs|scripts)\/[\w./-]*\w)(?:`|\))/g),
      ];
      const missing = paths.map(([, file]) => file ?? '').filter((file) => !exists(file));
      expect(missing).toEqual([]);
    });

    test('links only to pages that are there', () => {
      const links = [...text.matchAll(/\]\((?!https?:|\/)([^)#]+)(?:#[^)]*)?\)/g)].map(
        ([, link]) => link ?? '',
      );
      const folder = path.dirname(name);
      expect(links.filter((link) => !exists(path.join(folder, link)))).toEqual([]);
    });

    test('names only traces that are there', () => {
      const named = [...text.matchAll(/trace "([^"]+)"/g)].map(([, trace]) => trace ?? '');
      const file = `${path.basename(name, '.md')}/`;
      const missing = named.filter(
        (trace) => !exists(`test/traces/${file}${trace.replaceAll(' ', '-')}.trace`),
      );
      expect(missing).toEqual([]);
    });

    test('shows only scripts that run, and lessons that can be given', () => {
      for (const [, shown = ''] of text.matchAll(/```json\n(\{[^`]*"steps"[^`]*\})\n```/g)) {
        const isLesson = 'words' in (JSON.parse(shown) as object);
        expect(() =>
          isLesson ? parseLesson(JSON.parse(shown)) : compileScript(parseScript(shown)),
        ).not.toThrow();
      }
    });
  },
);

function exists(file: string): boolean {
  try {
    readdirSync(path.dirname(path.join(root, file)));
    return readdirSync(path.dirname(path.join(root, file))).includes(path.basename(file));
  } catch {
    return false;
  }
}
