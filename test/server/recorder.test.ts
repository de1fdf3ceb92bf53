import { expect, test, vi } from 'vitest';
import { Recorder } from '#server/clusters/recording/recorder.ts';
import { CHAIN_START } from '#shared/recording/codec.ts';
import { FakeClock } from '../support/clock.ts';

const LINE = ['{"line":"entry"}'];
const nothing = () => undefined;

function open() {
  const clock = new FakeClock();
  const sync = vi.fn(() => Promise.resolve());
  const log = { length: 0, append: () => Promise.resolve(), sync, close: () => Promise.resolve() };
  const recorder = new Recorder(log, CHAIN_START, clock, { appended: nothing, synced: nothing }, nothing);
  return { clock, sync, recorder };
}

test('lines that may wait share one fsync a second', async () => {
  const { clock, sync, recorder } = open();
  for (let i = 0; i < 30; i++) {
    await recorder.append(LINE, 'later');
    await clock.pass(100);
  }
  expect(sync).toHaveBeenCalledTimes(3);
});

test('any other line is synced within 50 ms, also between lines that may wait', async () => {
  const { clock, sync, recorder } = open();
  await recorder.append(LINE, 'later');
  await recorder.append(LINE);
  await recorder.append(LINE, 'later');
  await clock.pass(50);
  expect(sync).toHaveBeenCalledTimes(1);
  await clock.pass(5000);
  expect(sync).toHaveBeenCalledTimes(1);
});

test('a line that is written during a slow fsync is synced after it', async () => {
  const { clock, sync, recorder } = open();
  sync.mockImplementationOnce(() => new Promise((resolve) => clock.after(300, resolve)));
  await recorder.append(LINE);
  await clock.pass(60);
  await recorder.append(LINE);
  await clock.pass(400);
  expect(sync).toHaveBeenCalledTimes(2);
});
