import { EventEmitter } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { acceptFirst } from '#server/sockets/accept-first.ts';

/** One connection arrives in each turn. Returns how many had been accepted when each handshake began. */
async function acceptedAtHandshakes(connections: number, turnMs: number): Promise<number[]> {
  const server = new EventEmitter();
  let accepted = 0;
  const hold = acceptFirst(server, { now: () => accepted * turnMs });
  const counts = [];
  while (accepted < connections) {
    accepted++;
    server.emit('connection');
    hold(() => counts.push(accepted));
    await nextTurn();
  }
  await nextTurn();
  return counts;
}

test.each([1, 50])('the handshakes of %i begin when all of them are accepted', async (connections) => {
  expect(await acceptedAtHandshakes(connections, 1)).toEqual(Array(connections).fill(connections));
});

test('connections that never stop coming hold no handshake for long', async () => {
  expect(await acceptedAtHandshakes(9, 100)).toEqual([4, 4, 4, 4, 8, 8, 8, 8, 9]);
});
