import { expect } from 'vitest';
import { connectInstructor, newRef } from './browser-line.ts';
import type { SteppedStage } from './browser-stepped.ts';
import type { BrowserClass } from './browser.ts';

/** A teacher without a page. Each call resolves when the clock has settled. */
export async function teach(stage: SteppedStage, { origin, room }: BrowserClass) {
  const line = await connectInstructor(origin, room.code, room.secret);
  await stage.clock.pass(1000);
  const view = () => line.all('slide').at(-1);

  async function send(event: 'cue' | 'command' | 'everywhere', payload: object): Promise<void> {
    expect(await line.raw(event, { ref: newRef(), ...payload })).toMatchObject({ ok: true });
    await stage.clock.settled();
  }
  const cue = (cue: object) => send('cue', { cue });

  /** Goes to the next slide, or has bots play the cards that are waiting. */
  async function next(): Promise<void> {
    await stage.clock.until('the end of the slide', () => view().notes.next.does !== 'wait');
    const { notes, slide } = view();
    const move = notes.next.does === 'skip-cards' ? 'skip-cards' : 'next';
    await cue({ kind: 'slide', move, act: notes.act, from: slide.index });
  }

  return {
    line,
    view,
    cue,
    next,
    command: (command: object) => send('command', { command }),
    everywhere: (command: object) => send('everywhere', { command }),
    /** Whether the lesson is waiting for a student's card or decision. */
    isWaiting: () => view().notes.next.does === 'skip-cards',
    async nextUntil(isDone: () => boolean): Promise<void> {
      await stage.clock.settled();
      while (!isDone()) await next();
    },
  };
}
