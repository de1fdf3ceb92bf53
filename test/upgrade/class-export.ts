import { unzipSync } from 'fflate';

/** The recordings in a class's ZIP export, as pairs of path and content. */
export function recordingsIn(zip: Uint8Array): [string, Uint8Array][] {
  return Object.entries(unzipSync(zip, { filter: ({ name }) => name.endsWith('.jsonl') }));
}
