import type { MessageSequence, SequenceStep } from '#shared/scene/message-sequence/model.ts';

export const HOP_MS = 700;
/** Below this a hop is a flicker, but live play must not fall behind. */
const HOP_MIN_MS = 40;
/** How far a message that is still in flight has got. */
export const IN_FLIGHT_SHARE = 0.55;

/** `origin`: the share of its way from which a message starts. */
export type MotionSpan = {
  readonly start: number;
  readonly end: number;
  readonly origin: number;
  readonly isInFlight: boolean;
};

/** When things happen on screen, in milliseconds. */
export type Schedule = {
  /** By step. */
  readonly spans: ReadonlyMap<string, MotionSpan>;
  /** When each beat is reached. */
  readonly beats: readonly number[];
  readonly end: number;
  /** The background activity that is still to be drawn. Each takes one hop from its `start`. */
  readonly activity: readonly (MessageSequence['activity'][number] & { readonly start: number })[];
};

export const STILL: Schedule = { spans: new Map(), beats: [], end: -Infinity, activity: [] };

/**
 * Schedules the steps that `previous` lacks, from `now` on, so that they end within `budgetMs`. The others keep their
 * times, so a sequence that grows is continued and not restarted.
 */
export function choreograph(
  { steps, times, activity }: MessageSequence,
  now: number,
  budgetMs: number,
  previous: Schedule,
): Schedule {
  const knownSpan = (step: SequenceStep): MotionSpan | undefined => {
    const span = previous.spans.get(step.id);
    return span?.isInFlight === isInFlight(step) ? span : undefined;
  };
  // A step that turns up behind what has been shown is not played: the cards would go back in time.
  const shownBeat = Math.max(
    -1,
    ...steps.map((step) => ((previous.spans.get(step.id)?.start ?? now) < now ? step.start : -1)),
  );
  const isMissed = (step: SequenceStep): boolean =>
    step.start === step.end || (step.end <= shownBeat && !previous.spans.has(step.id));
  const added = steps.filter((step) => knownSpan(step) === undefined && !isMissed(step));
  const firstBeat = Math.min(...added.map(({ start }) => start));
  const busyUntil = Math.max(
    now,
    ...steps.map((step) => (step.end <= firstBeat ? (knownSpan(step)?.end ?? now) : now)),
  );
  const movingBeats = new Set(added.map(({ end }) => end)).size;
  const hop = Math.max(HOP_MIN_MS, Math.min(HOP_MS, (now + budgetMs - busyUntil) / movingBeats));
  const spans = new Map<string, MotionSpan>();
  const beats: number[] = [];
  const departure = (beat: number): number => Math.max(now, beats[beat] ?? now);
  for (const beat of times.keys()) {
    const ending = steps.filter(({ end }) => end === beat);
    const endOf = (step: SequenceStep): number =>
      knownSpan(step)?.end ?? (isMissed(step) ? -Infinity : departure(beat - 1) + hop);
    beats.push(Math.max(beats[beat - 1] ?? -Infinity, ...ending.map(endOf)));
    for (const step of ending) {
      // A message that was in flight goes on from where it has got to.
      const flown = previous.spans.has(step.id) ? progressOf(previous, step.id, now) : null;
      const origin = IN_FLIGHT_SHARE * eased(flown ?? 0);
      const start = isMissed(step) ? -Infinity : flown === null ? departure(step.start) : now;
      spans.set(
        step.id,
        knownSpan(step) ?? { start, end: endOf(step), origin, isInFlight: isInFlight(step) },
      );
    }
  }
  const underWay = previous.activity.filter(({ start }) => start + HOP_MS > now);
  const fresh = activity
    .filter(({ id }) => !previous.activity.some((known) => known.id === id))
    .map((message, i) => ({ ...message, start: now + (i * HOP_MS) / (3 * activity.length) }));
  return { spans, beats, end: beats.at(-1) ?? -Infinity, activity: [...underWay, ...fresh] };
}

export function eased(progress: number): number {
  return progress * progress * (3 - 2 * progress);
}

export function isInFlight(step: SequenceStep): boolean {
  return step.kind === 'message' && step.fate === 'in-flight';
}

/** How much of a step is over at a time: null before it begins, then 0 to 1. Without a span it is over. */
export function progressOf({ spans }: Schedule, id: string, time: number): number | null {
  const span = spans.get(id);
  if (span === undefined || time >= span.end) return 1;
  return time < span.start ? null : (time - span.start) / (span.end - span.start);
}
