import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { guardTaps, TAP_GUARD_MS } from '#client/src/ui/tap-guard.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function guarded() {
  const element = document.body.appendChild(document.createElement('div'));
  const place = { left: 0, top: 100 };
  element.getBoundingClientRect = () => new DOMRect(place.left, place.top, 50, 50);
  const guard = guardTaps(element);
  onTestFinished(() => guard.destroy());
  return {
    guard,
    takesTaps: () => element.style.pointerEvents !== 'none',
    async shiftTo(top: number) {
      place.top = top;
      element.before(document.createElement('p'));
      await vi.advanceTimersByTimeAsync(100);
    },
  };
}

test('an element ignores taps for a moment after it appears, and again when its content changes', () => {
  const { guard, takesTaps } = guarded();
  vi.advanceTimersByTime(TAP_GUARD_MS - 1);
  expect(takesTaps()).toBe(false);
  vi.advanceTimersByTime(1);
  expect(takesTaps()).toBe(true);
  guard.update('next');
  expect(takesTaps()).toBe(false);
});

test('being pushed down the page blocks taps, but scrolling and tiny shifts do not', async () => {
  const { takesTaps, shiftTo } = guarded();
  vi.advanceTimersByTime(TAP_GUARD_MS);
  await shiftTo(103);
  expect(takesTaps()).toBe(true);
  vi.stubGlobal('scrollY', 80);
  await shiftTo(23);
  expect(takesTaps()).toBe(true);
  await shiftTo(90);
  expect(takesTaps()).toBe(false);
});
