import { mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { drawRoomCode } from '#shared/classroom/room-code.ts';
import { codeIn } from '#server/classrooms/state/file-format.ts';
import { placeInRedis } from '#server/stores/transfer/redis-place.ts';

const HOUR_MS = 3_600_000;
const WRITERS = 32;

export type StoredCopy = {
  readonly id: string;
  readonly code: string;
  readonly people: string;
  readonly recordings: readonly { readonly id: string; readonly bytes: Buffer }[];
  readonly touched: number;
};

/**
 * The only class in a folder, and copies of it under other IDs and codes, `count` in all. They were last used an hour
 * apart, until now. The original is the oldest, and comes first. Only it can resume: the copies' headers keep its ID.
 */
export function multiplyClass(folder: string, count: number): StoredCopy[] {
  const names = readdirSync(folder);
  const original = names.find((name) => name.endsWith('.people.json'))?.split('.')[0] ?? '';
  const people = readFileSync(path.join(folder, `${original}.people.json`), 'utf8').trimEnd();
  const originalCode = codeIn(people) ?? '';
  const recordings = names
    .filter((name) => name.endsWith('.jsonl'))
    .map((name) => ({ id: path.basename(name, '.jsonl'), bytes: readFileSync(path.join(folder, name)) }));
  return Array.from({ length: count }, (_, index) => {
    const touched = Date.now() - (count - index) * HOUR_MS;
    if (index === 0) return { id: original, code: originalCode, people, recordings, touched };
    const code = numberedCode(index);
    const id = `${new Date(touched).toISOString().slice(0, 10)}-aa${code.toLowerCase()}`;
    return {
      id,
      code,
      people: people.replaceAll(original, id).replace(originalCode, code),
      recordings: recordings.map((one) => ({ id: one.id.replace(original, id), bytes: one.bytes })),
      touched,
    };
  });
}

function numberedCode(number: number): string {
  let rest = number;
  return drawRoomCode((base) => {
    const digit = rest % base;
    rest = Math.floor(rest / base);
    return digit;
  });
}

export function storeInFolder(folder: string, classes: readonly StoredCopy[]): void {
  mkdirSync(folder, { recursive: true });
  for (const { id, people, recordings, touched } of classes) {
    writeFileSync(path.join(folder, `${id}.people.json`), `${people}\n`);
    for (const recording of recordings) {
      const file = path.join(folder, `${recording.id}.jsonl`);
      writeFileSync(file, recording.bytes);
      utimesSync(file, touched / 1000, touched / 1000);
    }
  }
}

export async function storeInRedis(url: string, classes: readonly StoredCopy[]): Promise<void> {
  const place = await placeInRedis(url, 'unchecked');
  const queue = classes.values();
  const write = async (): Promise<void> => {
    for (const { id, code, people, recordings, touched } of queue) {
      await place.takeCode(code, id);
      await place.hold(id, async () => {
        for (const { id: recording, bytes } of recordings)
          await place.put(recording, bytes, bytes.length, touched);
        await place.store.writeSide(id, people);
      });
    }
  };
  try {
    await Promise.all(Array.from({ length: WRITERS }, write));
  } finally {
    await place.store.close();
  }
}
