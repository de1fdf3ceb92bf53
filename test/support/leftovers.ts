import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import type { BrowserContext } from 'playwright-core';
import type { BrowserClass } from './browser.ts';

/** Those of the texts that a browser has in its cookies, local storage or IndexedDB, or in any tab's address or session storage. */
export async function foundInBrowser(context: BrowserContext, texts: readonly string[]): Promise<string[]> {
  const tabs = context
    .pages()
    .map((page) => page.evaluate('[location.href, JSON.stringify(sessionStorage)]'));
  const stored = JSON.stringify([await context.storageState({ indexedDB: true }), await Promise.all(tabs)]);
  return texts.filter((text) => stored.includes(text));
}

/** Those of the texts that are in the name or the contents of a file in a folder. */
export async function foundInFolder(folder: string, texts: readonly string[]): Promise<string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map((file) => path.join(file.parentPath, file.name));
  const stored = [...files, ...(await Promise.all(files.map((file) => readFile(file, 'utf8'))))].join('\n');
  return texts.filter((text) => stored.includes(text));
}

/** Those of the texts that are in a class's ZIP file, or in the replies from which pages make the other downloads. */
export async function foundInExports(
  { origin, room }: BrowserClass,
  texts: readonly string[],
): Promise<string[]> {
  async function get(route: string): Promise<Response> {
    const response = await fetch(`${origin}/api/${route}`, {
      headers: { authorization: `Bearer ${room.secret}` },
    });
    if (!response.ok) throw new Error(`${route}: ${await response.text()}`);
    return response;
  }
  const routes = [
    ...['gradebook', 'questions?names', 'students', 'overview', 'ending'].map(
      (name) => `classrooms/${room.code}/${name}`,
    ),
    `classes/${room.id}/story`,
    `recordings/${room.id}`,
  ];
  const replies = await Promise.all(routes.map(async (route) => (await get(route)).text()));
  const zip = unzipSync(new Uint8Array(await (await get(`classes/${room.id}/export`)).arrayBuffer()));
  const exported = [...replies, ...Object.values(zip).map((file) => strFromU8(file))].join('\n');
  return texts.filter((text) => exported.includes(text));
}
