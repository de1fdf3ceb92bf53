import { expect, test } from 'vitest';
import { RedisNoReply } from '#server/stores/redis.ts';
import { readText } from '#server/stores/read-text.ts';
import { RedisStore } from '#server/stores/redis-store.ts';
import type { WriteCommand } from '#server/stores/fenced-writer.ts';
import { FakeClock } from '../support/clock.ts';
import { linesOf } from '../support/recordings.ts';
import { RedisModel } from '../support/redis-model.ts';

const ID = '2026-01-02-abcdefgh';
const texts = linesOf(ID, 4);
const silence = () => {
  throw new RedisNoReply('no answer');
};

async function start() {
  const clock = new FakeClock();
  const model = new RedisModel(clock);
  const mine = { classroom: ID, token: 'x 1' };
  await model.order(mine, { verb: 'take', forMs: 600_000 });
  const line = { verify: () => Promise.resolve(), close: () => undefined };
  const store = new RedisStore({ owned: model, reader: model, clock, holdingOf: () => mine }, line);
  const log = await store.create(ID, texts.slice(0, 1));
  return { clock, model, store, log };
}

test('an append whose answer is lost is sent again, and is there once', async () => {
  const { clock, model, store, log } = await start();
  model.answersLost = 3;
  const appended = log.append(texts.slice(1, 3));
  await clock.pass(1000);
  await appended;
  expect(model.answersLost).toBe(0);
  await log.append(texts.slice(3));
  expect(await readText(store, ID)).toBe(texts.map((line) => `${line}\n`).join(''));
});

test('an append that nobody answers for four seconds is unknown, and the log takes nothing more', async () => {
  const { clock, model, log } = await start();
  model.onOrder = silence;
  const appended = log.append(texts.slice(1, 2));
  const failed = expect(appended).rejects.toMatchObject({ kind: 'unknown' });
  await clock.pass(4000);
  await failed;
  model.onOrder = null;
  await expect(log.append(texts.slice(1, 2))).rejects.toMatchObject({ kind: 'broken' });
  await expect(log.sync()).rejects.toMatchObject({ kind: 'broken' });
});

test('a process that was frozen writes nothing after another one has taken the class', async () => {
  const { clock, model, store, log } = await start();
  await clock.pass(600_001);
  const other = { classroom: ID, token: 'y 2' };
  await model.order(other, { verb: 'take', forMs: 600_000 });
  await expect(log.append(texts.slice(1, 2))).rejects.toMatchObject({ kind: 'broken' });
  await expect(store.writeSide(ID, '{}')).rejects.toMatchObject({ kind: 'broken' });
  expect(await readText(store, ID)).toBe(`${texts[0]}\n`);
});

test('a long recording is packed while it grows, and read while it is packed', async () => {
  const { model, store, log } = await start();
  const line = (i: number) => `${i} ${'Zoë '.repeat(10_000)}`;
  const written = [texts[0] ?? ''];
  const packed: WriteCommand[] = [];
  model.onOrder = (order) => void (order.verb === 'pack' && packed.push(order));
  let before: Awaited<ReturnType<typeof store.read>>;
  let text = '';
  for (let i = 0; i < 40; i++) {
    await log.append([line(i)]);
    written.push(line(i));
    if (i === 20) {
      before = await store.read(ID, null);
      text = written.join('\n');
    }
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
  const chunks = [];
  for await (const chunk of before?.bytes ?? []) chunks.push(chunk);
  expect(Buffer.concat(chunks).toString() === `${text}\n`).toBe(true);
  expect(before?.size).toBe(Buffer.byteLength(text) + 1);
  await log.close();
  expect(packed.length).toBeGreaterThan(2);
  const found = await model.find(ID, null);
  expect(found?.text).toHaveLength(0);
  expect(found?.packedLength).toBeLessThan((found?.packedSize ?? 0) / 50);
  expect((await readText(store, ID)) === `${written.join('\n')}\n`).toBe(true);
});
