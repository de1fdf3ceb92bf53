import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { documents } from '#scripts/support/documents.ts';

const docs = path.join(import.meta.dirname, '../docs/reference');

/** Plays every system in every scenario: some 10 seconds of processor time. */
test(
  'documents made from code are what the systems do (npm run docs writes them)',
  { timeout: 600_000 },
  () => {
    const read = (name: string) => readFileSync(path.join(docs, name), 'utf8');
    const written = documents(read);
    for (const [name, text] of written) expect(read(name), `docs/reference/${name}`).toBe(text);
    // A system that is gone, or has another id, leaves no page behind.
    const pages = ['systems', '../../test/scenario-results'].flatMap((folder) =>
      readdirSync(path.join(docs, folder))
        .filter((file) => file !== 'README.md')
        .map((file) => `${folder}/${file}`),
    );
    expect(pages.filter((page) => !written.has(page))).toEqual([]);
  },
);
