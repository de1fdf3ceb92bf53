import { readFileSync } from 'node:fs';
import path from 'node:path';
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
  for (const page of pages) files.set(page.address, documentOf(page, sidebar.htmlFor(page)));
  return files;
}
