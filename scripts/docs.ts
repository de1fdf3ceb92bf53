import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { documents } from './support/documents.ts';

/** npm run docs: writes the documents that are made from code. */
const folder = path.join(import.meta.dirname, '../docs/reference');

function before(name: string): string {
  const file = path.join(folder, name);
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

for (const [name, text] of documents(before)) {
  writeFileSync(path.join(folder, name), text);
  process.stdout.write(`${path.posix.join('docs/reference', name)}\n`);
}
