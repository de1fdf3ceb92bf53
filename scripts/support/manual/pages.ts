import { readFileSync } from 'node:fs';
import path from 'node:path';
import { FORMER_ADDRESSES } from './former-addresses.ts';
import { documentOf, frameFiles } from './frame.ts';
import { filesIn, readPages } from './markdown.ts';
import { Sidebar } from './sidebar.ts';

/** The manual as a static site, without its bundled scripts: the pages, the images and the frame's files, by path. */
export function manualFiles(docs: string): ReadonlyMap<string, string | Buffer> {
  const files = frameFiles();
  for (const file of filesIn(docs)) {
    if (!file.endsWith('.md')) files.set(file, readFileSync(path.join(docs, file)));
  }
  const pages = readPages(docs);
  const sidebar = new Sidebar(pages);
  for (const page of pages) {
    files.set(page.address, documentOf(page, sidebar.htmlFor(page)));
    const former = FORMER_ADDRESSES.get(page.address);
    if (former === undefined) continue;
    const copy = { ...page, address: former };
    files.set(former, documentOf(copy, sidebar.htmlFor(copy)));
  }
  return files;
}
