import type { Bar, CopyStep, Timeline, TimelineValue } from '#shared/scene/timeline/model.ts';
import { coloursOf } from '../../stage/parts/value-colours.ts';
import type { Moments } from '../moments.ts';

/** What the single copy holds between two moments, or between two positions. */
export type Stretch = { readonly value: TimelineValue; readonly from: number; readonly until: number };

/** A request that had its answer before an impossible read was sent, and so rules out that read's value. */
export type Precedence = { readonly first: Bar; readonly second: Bar };

export function stretchesOf({ copy }: Timeline, moments: Moments): Stretch[] {
  const changes = (copy ?? []).flatMap((step) =>
    step.value === null ? [] : { value: step.value, from: moments.step(step) },
  );
  return changes.map((change, i) => ({ ...change, until: changes[i + 1]?.from ?? moments.last }));
}

export function stepOf({ copy }: Timeline, { id }: Bar): CopyStep | undefined {
  return copy?.find(({ bar }) => bar === id);
}

/** The single value that a request wrote or read. */
export function valueOf({ wrote, got }: Bar): TimelineValue | undefined {
  return wrote ?? (got.length === 1 && got[0]?.items === null ? got[0] : undefined);
}

/** A colour for each value in a history, by its text. */
export function valueColours({ bars, copy }: Timeline): ReadonlyMap<string, string> {
  const values = [...bars.map(valueOf), ...(copy ?? []).map(({ value }) => value)];
  return coloursOf(values.flatMap((value) => value?.text ?? []));
}

/** For the first impossible read: the last request to finish before it, if that had another value and another client. */
export function precedenceOf(timeline: Timeline): Precedence | null {
  const second = timeline.bars.find((bar) => stepOf(timeline, bar)?.isExplained === false);
  if (second === undefined) return null;
  const first = timeline.bars
    .filter((bar) => bar.mark === 'ok' && stepOf(timeline, bar)?.isExplained === true)
    .filter(({ until }) => until !== null && until < second.from)
    .sort((a, b) => (a.until ?? 0) - (b.until ?? 0))
    .at(-1);
  if (first === undefined || first.lane === second.lane) return null;
  const value = valueOf(first) ?? stepOf(timeline, first)?.value;
  return value?.text === valueOf(second)?.text ? null : { first, second };
}
