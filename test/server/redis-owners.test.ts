import { expect, test } from 'vitest';
import { isLocalAddress } from '#server/owners/peer-address.ts';
import { RedisOwners } from '#server/owners/redis-owners.ts';
import type { FencedWriter } from '#server/stores/fenced-writer.ts';
import { RedisNoReply } from '#server/stores/redis.ts';
import { FakeClock } from '../support/clock.ts';
import { RedisModel } from '../support/redis-model.ts';

const CLASS = '2026-09-01-abcdefgh';

/** Processes at one Redis, each of which can be cut off from it. */
function startTwo(machines = { 1: 'same', 2: 'same' }) {
  const clock = new FakeClock();
  const model = new RedisModel(clock);
  const start = (port: number) => {
    const told: string[] = [];
    const line = { isCut: false };
    const whenThere = <T>(ask: () => Promise<T>) =>
      line.isCut ? Promise.reject(new RedisNoReply('no answer')) : ask();
    const owned: FencedWriter = {
      order: (holding, order) => whenThere(() => model.order(holding, order)),
      ownerOf: (id) => whenThere(() => model.ownerOf(id)),
    };
    const owners = new RedisOwners(owned, clock, {
      id: machines[port],
      isLocal: isLocalAddress,
      onMisadvertised: (address) => told.push(`misadvertised ${address}`),
    });
    owners.standAt(`127.0.0.1:${port}`);
    owners.listen({
      taken: () => told.push('taken'),
      lost: (why) => told.push(why),
      dismissed: () => told.push('dismissed'),
      mustLeave: (id) => void owners.leave(id),
    });
    return { owners, told, line };
  };
  return { clock, model, first: start(1), second: start(2) };
}

test('a class has one owner, for as long as that says so', async () => {
  const { clock, first, second } = startTwo();
  expect(await Promise.all([first.owners.take(CLASS), second.owners.take(CLASS)])).toEqual([true, false]);
  expect(await first.owners.take(CLASS)).toBe(true);
  await clock.pass(60_000);
  expect(first.owners.holds(CLASS)).toBe(true);
  expect(first.owners.ageMs).toBeLessThanOrEqual(1000);
  expect(await second.owners.take(CLASS)).toBe(false);
  const owner = await second.owners.find(CLASS);
  expect(owner?.address).toBe('127.0.0.1:1');
  expect(first.owners.isOwn(CLASS, owner?.nonce ?? '')).toBe(true);
  expect(await first.owners.find(CLASS)).toBeNull();
  await first.owners.leave(CLASS);
  expect(await second.owners.take(CLASS)).toBe(true);
  expect(first.told).toEqual(['taken']);
});

test('an owner that is cut off from Redis stops before another can have the class', async () => {
  const { clock, first, second } = startTwo();
  await first.owners.take(CLASS);
  await clock.pass(1500);
  first.line.isCut = true;
  let stoppedAt = 0;
  while (!(await second.owners.take(CLASS))) {
    await clock.pass(100);
    if (stoppedAt === 0 && !first.owners.holds(CLASS)) stoppedAt = clock.now();
  }
  expect(stoppedAt).toBeGreaterThan(0);
  expect(stoppedAt).toBeLessThanOrEqual(clock.now());
  await clock.pass(2000);
  expect(first.told).toEqual(['taken', 'cut-off']);
  first.line.isCut = false;
  // It has left by now, and does not take the class from its new owner.
  expect(await first.owners.take(CLASS)).toBe(false);
  expect(second.owners.holds(CLASS)).toBe(true);
});

test('a dismissed owner hears of it, and nobody is dismissed again and again', async () => {
  const { clock, first, second } = startTwo();
  await first.owners.take(CLASS);
  const owner = await second.owners.find(CLASS);
  await second.owners.dismiss(CLASS, owner ?? { address: '', nonce: '' });
  expect(await second.owners.take(CLASS)).toBe(true);
  await clock.pass(1000);
  expect(first.told).toEqual(['taken', 'replaced']);
  const next = await first.owners.find(CLASS);
  await first.owners.dismiss(CLASS, next ?? { address: '', nonce: '' });
  expect(await first.owners.take(CLASS)).toBe(true);
  await clock.pass(1000);
  const third = await second.owners.find(CLASS);
  await second.owners.dismiss(CLASS, third ?? { address: '', nonce: '' });
  expect(await second.owners.take(CLASS)).toBe(false);
  expect(second.told).toEqual(['dismissed', 'taken', 'replaced']);
});

test('a taking whose answer is lost is one all the same', async () => {
  const { clock, model, first } = startTwo();
  model.answersLost = 1;
  const taken = first.owners.take(CLASS);
  await clock.pass(3000);
  expect(await taken).toBe(true);
  first.line.isCut = true;
  const failed = expect(first.owners.take('another')).rejects.toThrow('cannot acquire the lease');
  await clock.pass(3000);
  await failed;
});

test('an owner on another machine that advertises a loopback address keeps its class, and is reported', async () => {
  const { first, second } = startTwo({ 1: 'beside-redis', 2: 'elsewhere' });
  await first.owners.take(CLASS);
  await second.owners.dismiss(CLASS, await second.owners.find(CLASS));
  expect(await second.owners.take(CLASS)).toBe(false);
  expect(second.told).toEqual(['misadvertised 127.0.0.1:1']);
});

test('an owner on another machine with an address of its own can be dismissed', async () => {
  const { first, second } = startTwo({ 1: 'one', 2: 'another' });
  first.owners.standAt('peer.test:3000');
  await first.owners.take(CLASS);
  await second.owners.dismiss(CLASS, await second.owners.find(CLASS));
  expect(await second.owners.take(CLASS)).toBe(true);
});
