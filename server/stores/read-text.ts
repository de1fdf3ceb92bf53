import type { Store } from './store.ts';

/** The recording written so far; undefined if it does not exist. */
export function readText(store: Pick<Store, 'read'>, id: string): Promise<string | undefined> {
  return textOf(store, id, null);
}

async function textOf(
  store: Pick<Store, 'read'>,
  id: string,
  bytesMax: number | null,
): Promise<string | undefined> {
  const found = await store.read(id, bytesMax);
  if (found === undefined) return undefined;
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  let text = '';
  for await (const chunk of found.bytes) text += decoder.decode(chunk, { stream: true });
  return text + decoder.decode();
}

/** A header with 1,000 nodes is about 30 kB. */
const FIRST_LINE_MAX = 256 * 1024;

/** The first line of a recording; undefined when there is none. */
export async function firstLineOf(store: Pick<Store, 'read'>, id: string): Promise<string | undefined> {
  const text = await textOf(store, id, FIRST_LINE_MAX);
  const end = text?.indexOf('\n') ?? -1;
  return end < 0 ? text : text?.slice(0, end);
}
