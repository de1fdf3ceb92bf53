import { expect, test } from 'vitest';
import { RequestPacer } from '../../server/http/request-pacer.ts';

/** A pacer whose turns of the event loop are taken by hand. */
function openPacer() {
  const timers: (() => void)[] = [];
  const pacer = new RequestPacer({ after: (_ms, task) => void timers.push(task) });
  const served: number[] = [];
  const refused: unknown[] = [];
  const settle = () => new Promise((resolve) => setImmediate(resolve));
  let sent = 0;
  return {
    served,
    refused,
    async send(count: number) {
      for (const end = sent + count; sent < end;) {
        const number = sent++;
        pacer.turn().then(
          () => served.push(number),
          (error) => refused.push(error),
        );
      }
      await settle();
    },
    async nextTurn() {
      for (const task of timers.splice(0)) task();
      await settle();
    },
  };
}

test('a crowd is served a few requests per turn, in the order of arrival', async () => {
  const { served, send, nextTurn } = openPacer();
  await send(20);
  expect(served).toHaveLength(8);
  await nextTurn();
  await send(1);
  expect(served).toHaveLength(16);
  await nextTurn();
  await nextTurn();
  await send(1);
  expect(served).toEqual(Array.from({ length: 22 }, (_, i) => i));
});

test('the queue is bounded, and takes requests again once it has moved', async () => {
  const { refused, send, nextTurn } = openPacer();
  await send(5009);
  await nextTurn();
  await send(1);
  expect(refused).toMatchObject([{ status: 503, code: 'overloaded' }]);
});
