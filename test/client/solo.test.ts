import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Superseded } from '#client/src/features/browser-data/class-database.ts';
import { PhoneRack } from '#client/src/pages/solo/phone-rack.svelte.ts';
import { Saver } from '#client/src/pages/solo/storage/saver.ts';

describe('saving a class', () => {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());

  function setUp() {
    const seen = { failure: null as Error | null, delay: null, written: [], states: [], proceeded: [] };
    const write = async (changes) => {
      await seen.delay;
      if (seen.failure !== null) throw seen.failure;
      seen.written.push(changes.map(({ text }) => text));
    };
    const saver = new Saver({ write }, (state) => seen.states.push(state));
    const save = (file: string, index: number, text: string) => {
      saver.save({ file, index, text }, () => seen.proceeded.push(text));
      return vi.advanceTimersByTimeAsync(1);
    };
    return { seen, save };
  }

  test('goes on while the storage is full, and catches up in one transaction', async () => {
    const { seen, save } = setUp();
    await save('log', 0, 'a');
    seen.failure = new DOMException('', 'QuotaExceededError');
    await save('log', 1, 'b');
    await save('people', 0, 'old');
    await save('people', 0, 'new');
    expect(seen).toMatchObject({ proceeded: ['a', 'b', 'old', 'new'], states: ['saved', 'full'] });
    seen.failure = null;
    await vi.runAllTimersAsync();
    expect(seen).toMatchObject({ written: [['a'], ['b', 'new']], states: ['saved', 'full', 'saved'] });
  });

  test('does not call a lost connection full, and catches up when it is back', async () => {
    const { seen, save } = setUp();
    seen.failure = new DOMException('Connection to Indexed Database server lost', 'UnknownError');
    await save('log', 0, 'a');
    seen.failure = null;
    await vi.runAllTimersAsync();
    expect(seen).toMatchObject({ proceeded: ['a'], written: [['a']], states: ['lost', 'saved'] });
  });

  test('goes on when a write is never answered', async () => {
    const { seen, save } = setUp();
    seen.delay = new Promise(() => undefined);
    await save('log', 0, 'a');
    await vi.runAllTimersAsync();
    await save('log', 1, 'b');
    expect(seen).toMatchObject({ proceeded: ['a', 'b'], written: [], states: ['lost'] });
  });

  test('acknowledges nothing once another tab has the class', async () => {
    const { seen, save } = setUp();
    seen.failure = new Superseded();
    await save('log', 0, 'a');
    seen.failure = null;
    await save('log', 1, 'b');
    expect(seen).toMatchObject({ proceeded: [], written: [], states: ['superseded'] });
  });
});

describe('the phones in view', () => {
  function rackOf(places: number) {
    const rack = new PhoneRack(4);
    const set = (task, ...phones: number[]) =>
      phones.forEach((phone) => rack.report(phone, { label: '', task }));
    rack.setPlaces(places);
    set(null, 0, 1, 2, 3);
    return { rack, set };
  }

  test('a phone with a turn comes forward, but never in place of another that has one', () => {
    const { rack, set } = rackOf(2);
    set('turn', 1, 2, 3);
    expect(rack.shown).toEqual([2, 1]);
    set(null, 1);
    expect(rack.shown).toEqual([2, 3]);
  });

  test('one vote is enough', () => {
    const { rack, set } = rackOf(1);
    rack.show(2);
    set('vote', 0, 1, 2, 3);
    expect(rack.task).toBe('vote');
    set(null, 2);
    expect(rack.task).toBeNull();
  });
});
