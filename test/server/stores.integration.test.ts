import { describe, expect, onTestFinished, test } from 'vitest';
import { realClock, type Clock } from '#server/base/clock.ts';
import { openFileStore } from '#server/stores/file.ts';
import { withTemporaryLease, retryWrite } from '#server/stores/redis-retry.ts';
import { RedisRecordingReader, type RecordingReader } from '#server/stores/redis-reader.ts';
import { RedisFencedWriter, type ClassroomLease, type FencedWriter } from '#server/stores/fenced-writer.ts';
import { readText } from '#server/stores/read-text.ts';
import { RedisStore } from '#server/stores/redis-store.ts';
import { connectRedis, RedisRefusal } from '#server/stores/redis.ts';
import type { Store } from '#server/stores/store.ts';
import { temporaryFolder } from '../support/app.ts';
import { FaultyDisk } from '../support/faulty-disk.ts';
import { linesOf } from '../support/recordings.ts';
import { RedisModel } from '../support/redis-model.ts';
import { startRedis } from '../support/redis-server.ts';

const ID = '2026-01-02-abcdefgh';
const LATER = `${ID}-2-1`;

/** Where recordings are kept, and a life of a process that keeps them there. */
type Place = {
  /** The process is killed, and another one begins. */
  live(): Promise<Store>;
  /** Whether there is space. */
  setFull(isFull: boolean): Promise<void> | void;
  /** Puts bytes there as a whole recording. */
  put(id: string, bytes: string): Promise<void>;
};

async function folder(): Promise<Place> {
  const path = await temporaryFolder();
  const disk = new FaultyDisk();
  const lock = { verify: () => Promise.resolve(), release: () => Promise.resolve(), tookFromSilent: false };
  return {
    async live() {
      const store = await openFileStore(path, disk.disk, {
        lock: () => Promise.resolve(lock),
        clock: realClock,
      });
      onTestFinished(() => store.close());
      return store;
    },
    setFull: (isFull) => void (isFull ? disk.failing.set('write', 'short') : disk.failing.clear()),
    async put(id, bytes) {
      const handle = await disk.disk.open(`${path}/${id}.jsonl`, 'w');
      await handle.write(Buffer.from(bytes), 0, Buffer.byteLength(bytes), 0);
      await handle.close();
    },
  };
}

/** Lives of a process that holds the class by another token each time. */
function inRedis(parts: {
  owned: FencedWriter;
  reader: RecordingReader;
  clock: Clock;
}): Pick<Place, 'live' | 'put'> {
  let holding: ClassroomLease | null = null;
  let lives = 0;
  return {
    async live() {
      if (holding !== null) await parts.owned.order(holding, { verb: 'leave' });
      const mine: ClassroomLease = (holding = { classroom: ID, token: `x ${++lives}` });
      await retryWrite(parts, mine, { verb: 'take', forMs: 600_000 });
      const line = { verify: () => Promise.resolve(), close: () => undefined };
      const store = new RedisStore(
        { ...parts, holdingOf: (classroom) => (classroom === ID ? mine : null) },
        line,
      );
      onTestFinished(() => store.close());
      return store;
    },
    put(id, bytes) {
      const order = { verb: 'append', log: id, place: 0, bytes: Buffer.from(bytes) } as const;
      if (holding?.classroom === id) return retryWrite(parts, holding, order);
      return withTemporaryLease(parts, id, (as) => retryWrite(parts, as, order));
    },
  };
}

async function redis(): Promise<Place> {
  const server = await startRedis();
  const line = await connectRedis(server.url);
  onTestFinished(() => line.close());
  return {
    ...inRedis({
      owned: new RedisFencedWriter(line),
      reader: new RedisRecordingReader(line),
      clock: realClock,
    }),
    setFull: async (isFull) => void (await line.send(['CONFIG', 'SET', 'maxmemory', isFull ? '1' : '0'])),
  };
}

function model(): Promise<Place> {
  const all = new RedisModel(realClock);
  return Promise.resolve({
    ...inRedis({ owned: all, reader: all, clock: realClock }),
    setFull(isFull) {
      const refuse = () => {
        throw new RedisRefusal('OOM command not allowed');
      };
      all.onOrder = isFull ? refuse : null;
    },
  });
}

describe.each([
  ['a folder', folder],
  ['Redis', redis],
  ['the model of Redis', model],
])('%s', (_, makePlace) => {
  const texts = linesOf(ID, 4);
  const whole = (count: number) =>
    texts
      .slice(0, count)
      .map((line) => `${line}\n`)
      .join('');

  test('[S1] what was appended is read back after the process was killed, and is gone on with', async () => {
    const place = await makePlace();
    const first = await place.live();
    const log = await first.create(ID, texts.slice(0, 1));
    onTestFinished(() => log.close().catch(() => undefined));
    await log.append(texts.slice(1, 3));
    await log.sync();
    expect(log.length).toBe(Buffer.byteLength(whole(3)));
    const second = await place.live();
    const opened = await second.open(ID);
    expect(opened?.reading.recording?.entries).toHaveLength(2);
    await opened?.log?.append(texts.slice(3));
    await opened?.log?.close();
    expect(await readText(second, ID)).toBe(texts.map((line) => `${line}\n`).join(''));
    expect(await second.firstLine(ID)).toBe(texts[0]);
    const limited = await second.read(ID, 10);
    const chunks = [];
    for await (const chunk of limited?.bytes ?? []) chunks.push(chunk);
    expect([limited?.size, Buffer.concat(chunks).toString()]).toEqual([10, whole(1).slice(0, 10)]);
  });

  test('[S3] an append for which there is no space leaves nothing behind, and the next one follows', async () => {
    const place = await makePlace();
    const store = await place.live();
    const log = await store.create(ID, texts.slice(0, 1));
    await place.setFull(true);
    await expect(log.append(texts.slice(1, 2))).rejects.toMatchObject({ kind: 'unwritable' });
    await place.setFull(false);
    await log.append(texts.slice(1, 3));
    expect(await readText(store, ID)).toBe(whole(3));
    await log.close();
  });

  test('[S6, S7] what lies beside is replaced whole; a recording is checked before the place it is read from', async () => {
    const place = await makePlace();
    const store = await place.live();
    const log = await store.create(ID, texts.slice(0, 1));
    expect(await store.readSide(ID)).toBeUndefined();
    expect(await store.readSnapshot(ID)).toBeUndefined();
    const before = await store.stamp(ID);
    await store.writeSide(ID, '{"people":1}');
    expect(await store.appendSide(ID, '"Zoë"', 13)).toBe(true);
    expect(await store.appendSide(ID, '"at the wrong place"', 13)).toBe(false);
    expect(await store.appendSide(LATER, '"Ben"', 20)).toBe(true);
    expect(await store.readSide(ID)).toBe('{"people":1}\n"Zoë"\n"Ben"\n');
    await store.writeSide(ID, '{"Zoë":2}');
    expect(await store.stamp(ID)).not.toBe(before);
    expect(await store.readSide(LATER)).toBe('{"Zoë":2}\n');
    await store.writeSnapshot(ID, ['one', 'two']);
    expect(await store.readSnapshot(ID)).toBe('one\ntwo\n');
    await store.writeSnapshot(ID, null);
    expect(await store.readSnapshot(ID)).toBeUndefined();
    await log.close();
    await store.remove(ID, false);
    const chain = /"chain":"(\w+)"/.exec(texts[2] ?? '')?.[1] ?? '';
    const from = { bytes: Buffer.byteLength(whole(3)), chain, seq: 2, at: 2 };
    const how = { from, pause: () => Promise.resolve() };
    await place.put(ID, whole(5));
    const opened = await store.open(ID, how);
    expect(opened).toMatchObject({ whole: false, reading: { damage: null } });
    expect(opened?.reading.recording?.entries.map(({ seq }) => seq)).toEqual([3, 4]);
    await opened?.log?.close();
    const spoilt = whole(5).replace('"seq":1', '"seq":2');
    await store.remove(ID, false);
    await place.put(ID, spoilt);
    expect(await store.open(ID, how)).toMatchObject({ whole: true, log: null });
    expect(await readText(store, ID)).toBe(spoilt);
  });

  test('a torn end is cut off, and what was whole in it is kept', async () => {
    const place = await makePlace();
    await place.put(ID, `${whole(3)}{"chain`);
    const opened = await (await place.live()).open(ID);
    expect(opened?.reading.recording?.entries).toHaveLength(2);
    await opened?.log?.close();
    const store = await place.live();
    expect(await readText(store, ID)).toBe(whole(3));
    await store.remove(ID, false);
    await place.put(ID, whole(3).slice(0, -1));
    const again = await store.open(ID);
    await again?.log?.append(texts.slice(3));
    expect(await readText(store, ID)).toBe(whole(5));
    await again?.log?.close();
  });

  test('one recording is there once, the newest come first, and a removed one is gone', async () => {
    const place = await makePlace();
    const store = await place.live();
    for (const id of [ID, LATER]) {
      await (await store.create(id, linesOf(id, 1))).close();
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    await expect(store.create(ID, texts)).rejects.toMatchObject({ kind: 'unwritable' });
    expect(await store.open('2026-01-02-zzzzzzzz')).toBeUndefined();
    const listed = await store.list();
    expect(listed.map(({ id }) => id)).toEqual([LATER, ID]);
    expect(listed[1]?.bytes).toBe(Buffer.byteLength(linesOf(ID, 1).join('\n')) + 1);
    expect(Math.abs((listed[0]?.touched ?? 0) - Date.now())).toBeLessThan(60_000);
    expect(await store.list([ID, `${ID}-9-1`])).toEqual(listed.slice(1));
    expect([await store.list([ID, LATER]), await store.list([])]).toEqual([listed, []]);
    await store.writeSide(ID, '{}');
    await store.remove(LATER, false);
    expect(await store.readSide(ID)).toBe('{}\n');
    await store.remove(ID, true);
    expect([await store.list(), await store.readSide(ID), await readText(store, ID)]).toEqual([
      [],
      undefined,
      undefined,
    ]);
    await expect(store.open('../lock')).rejects.toThrow(RangeError);
    expect(await store.read('../lock', null)).toBeUndefined();
  });

  test('one that is set aside is not there, and comes back with its people', async () => {
    const place = await makePlace();
    const store = await place.live();
    await (await store.create(ID, texts)).close();
    await store.writeSide(ID, '{}');
    await store.aside.renew(ID, 1_000_000);
    expect((await store.list())[0]?.touched).toBe(1_000_000);
    await store.aside.put(ID, 'with it', 2_000_000);
    expect([await store.list(), await store.open(ID), await store.readSide(ID)]).toEqual([
      [],
      undefined,
      undefined,
    ]);
    expect(await store.aside.list()).toMatchObject([{ id: ID, touched: 2_000_000 }]);
    expect(await store.aside.list([LATER, ID])).toEqual(await store.aside.list());
    expect(await store.aside.list([LATER])).toEqual([]);
    expect(await store.aside.readSide(ID)).toBe('{}\n');
    await store.aside.restore(ID, 3_000_000);
    expect([await readText(store, ID), await store.readSide(ID)]).toEqual([whole(5), '{}\n']);
    await store.aside.put(ID, 'deleted', 4_000_000);
    await store.aside.keep(`${ID}-rest`, Buffer.from('rest'));
    await store.aside.keep(`${ID}-rest`, Buffer.from('rest'));
    expect((await store.aside.list()).map(({ id }) => id).sort()).toEqual([ID, `${ID}-rest`]);
    for (const id of [ID, `${ID}-rest`]) await store.aside.remove(id);
    expect([await store.aside.list(), await store.readSide(ID)]).toEqual([[], undefined]);
  });
});
