import type { Bench, Row } from './report.ts';
import { onMeasuredPage } from './support/page.ts';

/** `slowest`: the longest frame, in milliseconds. */
type Figures = { readonly fps: number; readonly slowest: number; readonly steps: number };

const LESSONS = ['01-who-may-write', '34-quorums-by-hand', '33-election-by-hand'];
const SLOWDOWN = 4;

export const slideMotion: Bench = {
  name: 'slide-motion',
  text: `A lesson's busiest picture plays in Chromium without a GPU, with its CPU throttled ${SLOWDOWN} times`,
  async run() {
    const figures = await onMeasuredPage<Figures>(async (measure) => {
      const measured = [];
      for (const lesson of LESSONS) measured.push(await measure(`lesson=${lesson}`));
      return measured;
    }, SLOWDOWN);
    return figures.map(({ fps, slowest, steps }, index): Row => ({
      figure: LESSONS[index] ?? '',
      value: Math.round(fps * 10) / 10,
      unit: 'frames/s',
      note: `target 30; ${steps} steps, longest frame ${Math.round(slowest)} ms`,
    }));
  },
};
