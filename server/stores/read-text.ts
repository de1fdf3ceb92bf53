import { platform } from '#platform';
import { StoreError, type Store } from './store.ts';

/** A smaller recording is read without a look at the heap, which can take a collection. */
const LARGE_BYTES = 16_000_000;
/** Joining a text's chunks copies it, and so does sending it to a job. */
const HEAP_PER_BYTE = 3;

/** The recording written so far; undefined if it does not exist. Throws StoreError, also if it does not fit into memory. */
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
  const fits = fitsInMemory(found.size);
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  let text = '';
  for await (const chunk of found.bytes) {
    // Leaving the loop closes the file.
    if (!fits)
      throw new StoreError(
        'unreadable',
        `the server has too little memory to replay the recording ${id}: download it instead`,
      );
    text += decoder.decode(chunk, { stream: true });
  }
  return text + decoder.decode();
}

function fitsInMemory(bytes: number): boolean {
  const { heap } = platform;
  if (heap === null || bytes < LARGE_BYTES) return true;
  const fits = (): boolean => heap.used() + HEAP_PER_BYTE * bytes <= heap.limit;
  if (!fits()) heap.collect();
  return fits();
}

/** A header with 1,000 nodes is about 30 kB. */
const FIRST_LINE_MAX = 256 * 1024;

/** The first line of a recording; undefined when there is none. */
export async function firstLineOf(store: Pick<Store, 'read'>, id: string): Promise<string | undefined> {
  const text = await textOf(store, id, FIRST_LINE_MAX);
  const end = text?.indexOf('\n') ?? -1;
  return end < 0 ? text : text?.slice(0, end);
}
