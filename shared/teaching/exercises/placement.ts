import type { Answer } from './answer.ts';

/* Moments are placed on a grid of slots, which keeps the order of all starts and ends but not their distances. */

export const POSSIBLE = 0;
export const IMPOSSIBLE = 1;

/** Includes both ends. */
export type ClosedInterval = { readonly from: number; readonly until: number };

/** The slot of each request's moment. No two are equal. */
export type Placement = readonly number[];

/** Turns times into slots, with room for overlapping requests to take effect in any order. */
export function onGrid<Request extends ClosedInterval>(requests: readonly Request[]): Request[] {
  // Starts come first and the sort is stable: as for the checker, a request that starts when another ends overlaps it.
  const edges = (['from', 'until'] as const)
    .flatMap((edge) => requests.map((request, index) => ({ index, edge, at: request[edge] })))
    .sort((a, b) => a.at - b.at);
  const slots = { from: new Map<number, number>(), until: new Map<number, number>() };
  let [next, open] = [0, 0];
  for (const { index, edge } of edges) {
    slots[edge].set(index, edge === 'from' ? next : next - 1);
    open += edge === 'from' ? 1 : -1;
    next += open === 0 ? 1 : open + 2;
  }
  return requests.map((request, i) => ({
    ...request,
    from: slots.from.get(i) ?? 0,
    until: slots.until.get(i) ?? 0,
  }));
}

/** Moves a moment as near to `target` as its span allows. It jumps over other moments if there is room behind them. */
export function moveMoment(
  spans: readonly ClosedInterval[],
  placement: Placement,
  index: number,
  target: number,
): Placement {
  const [span, current] = [spans[index], placement[index]];
  if (span === undefined || current === undefined) return placement;
  const direction = Math.sign(target - current);
  const free = Array.from({ length: span.until - span.from + 1 }, (_, i) => span.from + i)
    .filter((slot) => slot === current || !placement.includes(slot))
    .sort((a, b) => (a - b) * direction);
  const slot =
    free.find((one) => (direction === 0 ? one === current : (one - target) * direction >= 0)) ?? free.at(-1);
  return placement.map((other, i) => (i === index ? (slot ?? other) : other));
}

/** What a single copy holds at a slot: the latest write up to there. */
export function latestWrite<Request extends { readonly isWrite: boolean }>(
  requests: readonly Request[],
  placement: Placement,
  slot: number,
): Request | undefined {
  const earlier = placement.filter((at, i) => at <= slot && requests[i]?.isWrite === true);
  return requests[placement.indexOf(Math.max(...earlier))];
}

/** Slots are sent from 1, because 0 is what a client sends that cannot place moments. */
export function answerOf(placement: Placement): Answer {
  return [POSSIBLE, ...placement.map((slot) => slot + 1)];
}

/** Null if the answer places nothing. */
export function placementOf(spans: readonly ClosedInterval[], answer: Answer | null): Placement | null {
  const slots = spans.map((_, i) => (answer?.[i + 1] ?? 0) - 1);
  return answer?.[0] === POSSIBLE && slots.some((slot) => slot >= 0) ? slots : null;
}
