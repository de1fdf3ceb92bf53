import { expect, test, vi } from 'vitest';
import { AppendOnlyRewriter } from '#server/stores/redis-rewrite.ts';
import { RedisNoReply, RedisRefusal } from '#server/stores/redis.ts';
import { FakeClock } from '../support/clock.ts';

/** Its Redis is full, so it cannot note that a rewrite is due. */
function startRewriter() {
  const clock = new FakeClock();
  const rewrite = vi.fn(async () => 'Background append only file rewriting started');
  const send = async ([command]) => {
    if (command === 'SET') throw new RedisRefusal('OOM command not allowed');
    return command === 'BGREWRITEAOF' ? rewrite() : null;
  };
  const rewriter = new AppendOnlyRewriter({ send }, clock, vi.fn());
  rewriter.start();
  return { clock, rewrite, rewriter };
}

test('erasing a whole class, one student at a time, causes one rewrite at once and one a minute later', async () => {
  const { clock, rewrite, rewriter } = startRewriter();
  for (let i = 0; i < 100; i++) expect(await rewriter.request()).toBe(true);
  await clock.pass(59_000);
  expect(rewrite).toHaveBeenCalledTimes(1);
  await clock.pass(11_000);
  expect(rewrite).toHaveBeenCalledTimes(2);
  await clock.pass(600_000);
  await rewriter.close();
  expect(rewrite).toHaveBeenCalledTimes(2);
});

test.each([
  new RedisRefusal('ERR Background append only file rewriting already in progress'),
  new RedisNoReply('no reply'),
])('a rewrite is asked for again after: %s', async (failure) => {
  const { clock, rewrite, rewriter } = startRewriter();
  rewrite.mockRejectedValueOnce(failure);
  expect(await rewriter.request()).toBe(true);
  await clock.pass(600_000);
  expect(rewrite).toHaveBeenCalledTimes(2);
});

test('a server that stops asks for the rewrite that it had put off', async () => {
  const { rewrite, rewriter } = startRewriter();
  await rewriter.request();
  await rewriter.request();
  await rewriter.close();
  expect(rewrite).toHaveBeenCalledTimes(2);
});
