import { tick } from 'svelte';
import { onTestFinished, vi } from 'vitest';
import { announcements } from '#client/src/ui/announce.svelte.ts';
import { SETTLE_MS } from '#client/src/ui/narration.ts';

/** Starts fake timers. The returned function lets the screen settle, and gives what was announced since its last call. */
export function listen(): () => Promise<string[]> {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const say = vi.spyOn(announcements, 'say');
  onTestFinished(() => {
    say.mockRestore();
    vi.useRealTimers();
  });
  return async () => {
    await tick();
    await vi.advanceTimersByTimeAsync(2 * SETTLE_MS);
    const said = say.mock.calls.map(([text]) => text);
    say.mockClear();
    return said;
  };
}
