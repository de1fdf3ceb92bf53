import { connectInstructor, newRef } from './browser-line.ts';
import type { SteppedStage } from './browser-stepped.ts';
import type { BrowserClass } from './browser.ts';

/** A teacher without a page, who turns a lesson's slides. */
export async function teach(stage: SteppedStage, { origin, room }: BrowserClass) {
  const line = await connectInstructor(origin, room.code, room.secret);
  const view = () => line.all('slide').at(-1);
  const canGoOn = () =>
    stage.until('the end of the slide', () => view() !== undefined && view().notes.next.does !== 'wait');
  const cue = (cue: object) => line.request('cue', { ref: newRef(), cue } as never);
  return {
    view,
    cue,
    canGoOn,
    async next(): Promise<void> {
      await canGoOn();
      await cue({ kind: 'slide', move: 'next', act: view().notes.act, from: view().slide.index });
      await stage.clock.pass(500);
    },
  };
}
