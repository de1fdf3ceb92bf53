import { cleanup, render } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import { absencesOf, momentsOf } from '#client/src/moments/key-moments.ts';
import { ActiveTime } from '#client/src/pages/replay/active-time.ts';
import Scrubber from '#client/src/pages/replay/Scrubber.svelte';

afterEach(cleanup);

const END = 10_000;

/** Draws commands that were given while the class was paused. */
function drawAtOneInstant(commands) {
  const entries = commands.map((command, i) => ({ seq: i + 1, at: 3000, command, ref: null }));
  return render(Scrubber, {
    at: 0,
    end: END,
    activeTime: new ActiveTime([], END),
    onseek: () => undefined,
    moments: momentsOf(entries),
    absences: absencesOf(entries, END),
  }).container;
}

test('two partitions can begin at the same instant', () => {
  const cut = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false };
  const scrubber = drawAtOneInstant([cut, { kind: 'heal', between: null }, cut]);
  expect(scrubber.querySelectorAll('rect.cut')).toHaveLength(2);
});

test('a phone can lose its connection twice at the same instant', () => {
  const commands = ['away', 'here', 'away'].map((is) => ({ kind: 'presence', node: 'n4', is }));
  expect(drawAtOneInstant(commands).querySelectorAll('rect.absence')).toHaveLength(2);
});
