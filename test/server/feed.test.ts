import { expect, test } from 'vitest';
import { Feed } from '#server/clusters/seats/feed.ts';
import type { Connection } from '#server/clusters/seats/connection.ts';
import type { NodeInput } from '#shared/sim/node.ts';

function open() {
  const frames: { report: boolean }[] = [];
  const connection = {
    congested: false,
    send: (event: string, payload: { report: boolean }) => void (event === 'frame' && frames.push(payload)),
  };
  const source = {
    run: 'run',
    now: 0,
    reportEveryMs: 5000,
    isShared: false,
    retainedInputs: 1000,
    openRequests: 0,
    nodeDigest: () => 'digest',
    sendSeat: () => undefined,
  };
  const feed = new Feed(source, 0, 1000);
  const flush = (at: number): void => {
    source.now = at;
    feed.flush(at);
  };
  feed.attach(connection as unknown as Connection, null, 0);
  return { feed, source, connection, frames, flush };
}

test('a browser lags when its answer is late, and no more when it has come', () => {
  const { feed, frames, flush } = open();
  flush(1000);
  expect(frames.at(-1)?.report).toBe(true);
  expect(feed.lags(3000)).toBe(false);
  expect(feed.lags(3500)).toBe(true);
  expect(feed.compare(0, 'digest')).toBe(true);
  expect(feed.lags(9000)).toBe(false);
});

test('a browser lags whose connection takes nothing more; one that has left does not', () => {
  const { feed, connection, flush } = open();
  connection.congested = true;
  flush(1000);
  expect(feed.lags(1000)).toBe(true);
  feed.detach();
  expect(feed.lags(1000)).toBe(false);
});

test('a request is news when it begins and when it ends, and not in between', () => {
  const { feed, source, flush } = open();
  const newsAfter = (input: NodeInput, openRequests: number): boolean => {
    feed.take({ at: 0, random: 0, input });
    source.openRequests = openRequests;
    const { hasRequestNews } = feed;
    flush(100);
    return hasRequestNews;
  };
  const timer = { kind: 'timer', owner: 'driver', timer: 'retry' } as const;
  expect(newsAfter({ kind: 'operation', request: { kind: 'read', key: 'colour' } }, 1)).toBe(true);
  expect([newsAfter(timer, 1), feed.awaitsOutcome]).toEqual([false, true]);
  expect([newsAfter(timer, 0), feed.awaitsOutcome]).toEqual([true, false]);
});

test('a shared feed takes more inputs after a frame that had none', () => {
  const { feed, source, frames, flush } = open();
  source.isShared = true;
  for (const at of [1000, 3000]) {
    feed.take({ at, random: 0, input: { kind: 'start' } });
    flush(at);
    flush(at + 1000);
  }
  expect(frames.map(({ before }) => before)).toEqual([0, 1, 1, 2]);
});
