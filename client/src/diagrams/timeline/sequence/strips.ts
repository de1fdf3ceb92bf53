import { isNetworkBand, type Band, type SequenceChart, type Timeline } from '#shared/scene/timeline/model.ts';
import { tracksOf, type Moments } from '../moments.ts';

/** A state, fault or request on a lane, between two moments. `key` names it and the text at its start. */
export type Strip = {
  readonly key: string;
  /** The text at its end: a request's outcome. */
  readonly endKey?: string;
  readonly from: number;
  readonly until: number;
};

/** A fault that is as old as the chart begins at its edge. */
export function bandSpan(
  band: Band,
  sequence: SequenceChart,
  moments: Moments,
): Pick<Strip, 'from' | 'until'> {
  const span = moments.span(band);
  return band.from <= sequence.from && !band.isPlanned ? { ...span, from: 0 } : span;
}

/** A lane's strips on parallel tracks. The first lies on its line, and has its requests too if they are in nothing's way. */
export function laneTracks(
  lane: string,
  timeline: Timeline,
  sequence: SequenceChart,
  moments: Moments,
): Strip[][] {
  const bands = (isLease: boolean): Strip[] =>
    timeline.bands.flatMap((band, i) =>
      !isNetworkBand(band) && (band.kind === 'lease') === isLease && band.sides.flat().includes(lane)
        ? { key: `band ${i}`, ...bandSpan(band, sequence, moments) }
        : [],
    );
  const faults = bands(false);
  const states = sequence.states.flatMap((state, i) => {
    const from = state.from === null ? 0 : moments.effect(state.from);
    const end = state.until === null ? moments.last : moments.effect(state.until);
    const until = Math.min(end, ...faults.filter((fault) => fault.until > from).map((fault) => fault.from));
    return state.lane === lane && from < until ? { key: `state ${i}`, from, until } : [];
  });
  const own = [...states, ...faults];
  const requests = timeline.bars
    .filter((bar) => bar.lane === lane)
    .map((bar): Strip => ({ key: `request ${bar.id}`, endKey: `outcome ${bar.id}`, ...moments.span(bar) }));
  const merged = tracksOf([...own, ...requests]);
  return [
    ...(merged.length <= 1 ? merged : [...tracksOf(own), ...tracksOf(requests)]),
    ...tracksOf(bands(true)),
  ];
}
