import { isBreaking, isCut } from '#shared/analysis/control/controls.ts';
import { isRepair } from '#shared/describe/fault-kinds.ts';
import type { Entry } from '#shared/engine/command.ts';
import type { StoryStep } from '#client/src/features/story/step.ts';
import { phaseTitle } from '#client/src/text/narrative/fact-text.ts';
import { t } from '../messages.ts';
import type { Span } from './active-time.ts';
import type { PlayerChapter } from './chapters.ts';

/** A named place on a chapter's timeline. */
export type Moment = {
  /** In the recording. Virtual milliseconds. */
  readonly at: number;
  readonly label: string | null;
  /** Null for an event that only the recording shows. */
  readonly step: StoryStep | null;
  /** How long playing stays here. */
  readonly holdMs: number;
  /** A clicker stops here. */
  readonly isStop: boolean;
};

/** A chapter's part of its recording. `sceneEnds`: where a lesson's scenes end. */
export type Footage = Span & { readonly entries: readonly Entry[]; readonly sceneEnds: readonly number[] };

/** From the first fault to the last repair before the next one. `until` is null if nobody repaired it. */
export type Outage = { readonly from: number; readonly until: number | null; readonly isCut: boolean };

const READING = { minMs: 3000, perLetterMs: 25, maxMs: 9000 };
/** The prediction stands this long before the cut. Virtual milliseconds. */
const PREDICTION_LEAD_MS = 1500;
/** A flapping link makes hundreds, which nobody would step through. */
const OUTAGES_MAX = 20;

/** Whether a step's picture is the running cluster, so that the recording can take its place. */
export function isOfCluster({ figure }: StoryStep): boolean {
  return figure?.kind === 'cut' || (figure?.kind === 'moment' && figure.moment.kind === 'fact');
}

/** Whether a step sums up the part of the recording before it. */
export function followsFootage(step: StoryStep): boolean {
  const isLessonScene = step.figure?.kind === 'moment' && step.at !== undefined;
  return isOfCluster(step) || isLessonScene || step.entrance === 'dropOut';
}

export function outagesIn({ entries, from, until }: Footage): Outage[] {
  const outages: { from: number; until: number | null; isCut: boolean }[] = [];
  for (const { at, command } of entries) {
    if (at < from || at > until) continue;
    const last = outages.at(-1);
    if (isRepair(command) && last !== undefined) last.until = at;
    if (!isBreaking(command)) continue;
    if (last?.until === null) last.isCut ||= isCut(command);
    else outages.push({ from: at, until: null, isCut: isCut(command) });
  }
  return outages.slice(0, OUTAGES_MAX);
}

/** In order. Without footage, they are the chapter's steps alone. */
export function momentsOf({ steps, scope }: PlayerChapter, footage: Footage | null): Moment[] {
  if (footage === null)
    return steps.map((step) => ({
      at: 0,
      label: labelOf(step),
      step,
      holdMs: readingMs(step),
      isStop: true,
    }));

  const outages = outagesIn(footage);
  let earliest = footage.from;
  const ofSteps = steps.map((step): Moment => {
    const wanted = step.at ?? assumedTimeOf(step, footage, outages, scope?.revealedAt ?? null);
    earliest = Math.min(footage.until, Math.max(earliest, wanted));
    const label = step.figure?.kind === 'cut' ? null : labelOf(step);
    return { at: earliest, label, step, holdMs: isOfCluster(step) ? 0 : readingMs(step), isStop: true };
  });
  const isNarrated = steps.some(({ figure }) => figure?.kind === 'moment' && figure.moment.kind === 'fact');
  const isStop = !steps.some(followsFootage);
  const sceneEnds = steps.length === 0 ? footage.sceneEnds : [];
  // A round that is still in its cut has no step yet, but what the class has done since is worth a stop.
  const latest = outages.at(-1);
  const isStillBroken = latest?.until === null && ofSteps.every(({ at }) => at < latest.from);
  const events = [
    ...(isNarrated ? [] : outages.flatMap(eventsOf)).map((event) => ({ ...event, isStop })),
    ...sceneEnds.map((at) => ({ at, label: null, isStop: true })),
    ...(steps.length === 0 || isStillBroken
      ? [{ at: footage.until, label: t('moment.end'), isStop: true }]
      : []),
  ].map((event): Moment => ({ ...event, step: null, holdMs: 0 }));
  return [...events, ...ofSteps].sort((a, b) => a.at - b.at);
}

function eventsOf({ from, until, isCut: hasCut }: Outage): Pick<Moment, 'at' | 'label'>[] {
  const start = { at: from, label: t(hasCut ? 'moment.cut' : 'moment.crash') };
  // Just before the repair, the picture shows all that the fault has done.
  const end = { at: Math.max(from, (until ?? 0) - 1), label: t(hasCut ? 'moment.heal' : 'moment.restart') };
  return until === null ? [start] : [start, end];
}

/** For a step whose time is not stored. Most follow the step before them at once. */
function assumedTimeOf(
  { key, entrance }: StoryStep,
  { from, until }: Span,
  outages: readonly Outage[],
  revealedAt: number | null,
): number {
  if (entrance === 'result') return revealedAt ?? until;
  if (entrance === 'dropOut') return until;
  if (key !== 'predict') return from;
  const before = outages.filter((outage) => outage.from <= (revealedAt ?? until));
  const outage = before.findLast((one) => one.isCut) ?? before.at(-1);
  return (outage?.from ?? from) - PREDICTION_LEAD_MS;
}

function labelOf({ figure, entrance, isQuoted }: StoryStep): string | null {
  if (figure?.kind === 'moment' && figure.moment.kind === 'fact') return phaseTitle(figure.moment.phase);
  if (entrance === 'step') return null;
  if (entrance === 'question' && isQuoted !== true) return t('moment.predict');
  return t(`moment.${entrance === 'heal' ? 'result' : entrance}`);
}

function readingMs({ heading, notes, figure }: StoryStep): number {
  // A viewer needs time to choose a cell.
  if (figure?.kind === 'result') return READING.maxMs;
  const parts = notes.flatMap(({ text }) =>
    typeof text === 'string' ? text : text.map((part) => part.text),
  );
  return Math.min(READING.maxMs, READING.minMs + READING.perLetterMs * [heading, ...parts].join('').length);
}
