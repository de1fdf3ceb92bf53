import { describe, expect, test } from 'vitest';
import { EventQueue, type QueuedEvent } from '#shared/sim/event-queue.ts';

function delivery(at: number, number: number): QueuedEvent & { kind: 'deliver' } {
  return { kind: 'deliver', at, from: 0, to: 1, number, sentAt: 0, body: { kind: 'disconnected' } };
}

/** What is due, as `5 tick` and `5 #1`. */
function due(eventQueue: EventQueue, until = 1000): string[] {
  const list: string[] = [];
  for (let item = eventQueue.next(until); item !== undefined; item = eventQueue.next(until)) {
    list.push(`${item.at} ${item.kind === 'timer' ? item.timer : `#${item.number}`}`);
  }
  return list;
}

describe('EventQueue', () => {
  test('returns only the events that are due, in order', () => {
    const eventQueue = new EventQueue(2);
    eventQueue.deliver(delivery(7, 1));
    eventQueue.setTimer(0, 'replica', 'tick', 5);
    eventQueue.deliver(delivery(5, 2));
    expect(due(eventQueue, 6)).toEqual(['5 tick', '5 #2']);
    expect(due(eventQueue)).toEqual(['7 #1']);
  });

  test('a reset timer fires once, at its new time, whether earlier or later', () => {
    const eventQueue = new EventQueue(2);
    eventQueue.setTimer(0, 'replica', 'tick', 5);
    eventQueue.setTimer(0, 'replica', 'tick', 9);
    eventQueue.deliver(delivery(9, 1));
    eventQueue.setTimer(0, 'replica', 'tock', 20);
    eventQueue.setTimer(0, 'replica', 'tock', 10);
    expect(due(eventQueue)).toEqual(['9 tick', '9 #1', '10 tock']);
  });

  test('a timer reset to the same time moves behind the other events of that time', () => {
    const eventQueue = new EventQueue(2);
    eventQueue.setTimer(0, 'replica', 'tick', 5);
    eventQueue.deliver(delivery(5, 1));
    eventQueue.setTimer(0, 'replica', 'tick', 5);
    expect(due(eventQueue)).toEqual(['5 #1', '5 tick']);
  });

  test('a cancelled timer does not fire, but same-named timers of other owners and nodes do', () => {
    const eventQueue = new EventQueue(2);
    eventQueue.setTimer(0, 'replica', 'tick', 5);
    eventQueue.setTimer(0, 'driver', 'tick', 6);
    eventQueue.setTimer(1, 'replica', 'tick', 7);
    eventQueue.cancelTimer(0, 'replica', 'tick');
    eventQueue.cancelTimer(0, 'replica', 'tock');
    expect(due(eventQueue)).toEqual(['6 tick', '7 tick']);
  });

  test('all timers of one node can be cancelled at once, and set again', () => {
    const eventQueue = new EventQueue(2);
    eventQueue.setTimer(0, 'replica', 'tick', 5);
    eventQueue.setTimer(0, 'driver', 'tock', 5);
    eventQueue.setTimer(1, 'replica', 'tick', 5);
    eventQueue.cancelAllTimers(0);
    eventQueue.setTimer(0, 'driver', 'tock', 8);
    expect(due(eventQueue)).toEqual(['5 tick', '8 tock']);
  });

  test('the saved state is ordered, omits dead timers, and resumes identically', () => {
    const eventQueue = new EventQueue(2);
    eventQueue.deliver(delivery(9, 1));
    eventQueue.setTimer(0, 'replica', 'tick', 5);
    eventQueue.setTimer(0, 'replica', 'tick', 9);
    eventQueue.setTimer(1, 'driver', 'wait', 3);
    eventQueue.cancelTimer(1, 'driver', 'wait');
    eventQueue.deliver(delivery(2, 2));
    const state = eventQueue.save();
    expect(state.map(({ at, kind }) => `${at} ${kind}`)).toEqual(['2 deliver', '9 deliver', '9 timer']);
    const loaded = new EventQueue(2);
    loaded.setTimer(1, 'replica', 'old', 1);
    loaded.load(JSON.parse(JSON.stringify(state)) as typeof state);
    expect(loaded.deliveries().map(({ number }) => number)).toEqual([2, 1]);
    loaded.setTimer(0, 'replica', 'tick', 11);
    expect(due(loaded)).toEqual(['2 #2', '9 #1', '11 tick']);
  });
});
