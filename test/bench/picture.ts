import type { Bench, Row } from './report.ts';
import { onMeasuredPage } from './support/page.ts';

/** What a run of the picture showed. */
type Figures = {
  /** Arrows drawn on average. */
  readonly arrows: number;
  readonly fps: number;
  /** The longest frame, milliseconds. */
  readonly slowest: number;
  /** Virtual time per real time: below 1, the simulation cannot keep up. */
  readonly pace: number;
};

const CLUSTERS = [
  { system: 'etcd', nodes: 30 },
  { system: 'last-write-wins', nodes: 300 },
  { system: 'etcd', nodes: 300 },
];

/** The wall's stage for a partitioned cluster that takes writes, simulated on the same page. */
export const picture: Bench = {
  name: 'picture',
  text: 'The live stage in Chromium without a GPU',
  async run() {
    const figures = await onMeasuredPage<Figures>(async (measure) => {
      const measured = [];
      for (const { system, nodes } of CLUSTERS)
        measured.push(await measure(`system=${system}&nodes=${nodes}`));
      return measured;
    });
    return figures.map(({ arrows, fps, slowest, pace, cpuShare }, index): Row => ({
      figure: `${CLUSTERS[index]?.system}, ${CLUSTERS[index]?.nodes} nodes`,
      value: Math.round(fps * 10) / 10,
      unit: 'frames/s',
      note: `${Math.round(arrows)} arrows drawn, ${((cpuShare * 1000) / fps).toFixed(1)} ms of main-thread CPU per frame, longest frame ${Math.round(slowest)} ms, simulated at ${pace.toFixed(2)} × real time`,
    }));
  },
};
