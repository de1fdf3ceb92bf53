import { isCut } from '#shared/analysis/control/controls.ts';
import { equal } from '#shared/base/json.ts';
import { keysOf } from '#shared/base/table.ts';
import { isFault, isRepair } from '#shared/describe/fault-kinds.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Entry } from '#shared/engine/command.ts';
import { HeaderError } from '#shared/engine/header.ts';
import { writtenAfter, type Recording } from '#shared/recording/recording.ts';
import { ReplayError } from '#shared/recording/replay.ts';
import {
  changedHeader,
  isProgramRun,
  NO_CHANGE,
  replacesCluster,
  type Change,
} from '#shared/recording/what-if.ts';
import type { RoundScope } from '#shared/story/round-scope.ts';
import { systemFor } from '#shared/systems/system.ts';
import { changeOf, type PlannedChange } from './change-of.ts';
import { chapterOf, type ChangeSource, type Chapter } from './chapter.ts';
import type { Counting, Totals } from './counters.ts';
import { EditError, type Edit, type Problem } from './edit.ts';
import { cutSpansOf, type Span } from './network-history.ts';
import { ChapterRun, type Ending } from './chapter-run.ts';

/** One of the two runs. `cuts`: the times within the outcome's `span` in which some link was cut. */
export type RunOutcome = Totals & {
  /** `otherTitles`: the systems of the cluster's other stores, if it has any. */
  readonly system: { readonly id: string; readonly title: string; readonly otherTitles?: readonly string[] };
  readonly cuts: readonly Span[];
};

/** Times are virtual milliseconds. */
export type ChangeOutcome = {
  /** The changed run, up to the moment at which it was counted. Null if its cluster was replaced on the way. */
  readonly recording: Recording | null;
  /** The chapter in that recording. Null for a whole recording. */
  readonly scope: RoundScope | null;
  /** When the runs begin to differ. */
  readonly from: number;
  /** The original chapter, including any change before it. */
  readonly span: Span;
  /** The edits that had an effect. */
  readonly edits: readonly Edit[];
  /** The same as a change of the recording up to the end of `span`. */
  readonly change: Change;
  readonly original: RunOutcome;
  readonly changed: RunOutcome;
  /** A fault outlasted the chapter only in the changed run, and was ended before that was counted. */
  readonly wasRepaired: boolean;
  /** The original ends in a partition. */
  readonly wasLeftInCut: boolean;
};

export type Comparison = { readonly outcome: ChangeOutcome } | { readonly problem: Problem };

/** `lastEventAt`: when its last request was answered, or its last fault came or ended. */
type Original = {
  readonly counting: Counting;
  readonly totals: Totals;
  readonly system: RunOutcome['system'];
  readonly ending: Ending;
  readonly lastEventAt: number;
};

/** Compares a recorded chapter with changed versions of it. It keeps what it has found out about the original. */
export class RunComparer {
  readonly #source: ChangeSource;
  #chapter: Chapter | null = null;
  #original: Original | null = null;

  constructor(source: ChangeSource) {
    this.#source = source;
  }

  /** `progress` runs from 0 to 1. */
  compare(edits: readonly Edit[], progress: (share: number) => void = () => undefined): Comparison {
    try {
      return { outcome: this.#outcomeOf(edits, progress) };
    } catch (error) {
      if (error instanceof EditError) return { problem: error.problem };
      if (error instanceof HeaderError) return { problem: { kind: 'settings', message: error.message } };
      if (error instanceof ReplayError) return { problem: { kind: 'damaged' } };
      throw error;
    }
  }

  #outcomeOf(edits: readonly Edit[], progress: (share: number) => void): ChangeOutcome {
    const { header } = this.#source.recording;
    if (isProgramRun(header)) throw new EditError({ kind: 'program' });
    const chapter = (this.#chapter ??= chapterOf(this.#source));
    const planned = changeOf(chapter, edits);
    const { change } = planned;
    if (isProgramRun(changedHeader(header, change))) throw new EditError({ kind: 'program' });

    const counting = countingOf(chapter, change);
    const isKnown = this.#original !== null && equal(this.#original.counting, counting);
    const firstShare = isKnown ? 0 : 0.4;
    if (this.#original === null || !isKnown)
      this.#original = originalOf(chapter, counting, (share) => progress(firstShare * share));
    const original = this.#original;

    const run = new ChapterRun(chapter, planned, counting, (share) =>
      progress(firstShare + (1 - firstShare) * share),
    );
    run.play();
    // Only now, because a healthy link or a stopped node is the more useful answer.
    if (isTooLate(planned, original)) throw new EditError({ kind: 'too-late' });
    const wasRepaired = run.settleLike(original.ending);

    const { now } = run.simulation;
    const span = { from: Math.min(chapter.from, ...timesOfFaultsIn(change)), until: chapter.until };
    const { scope } = this.#source;
    return {
      recording: replacesCluster(change) ? null : recordingOf(run, chapter, change),
      scope: scope && { ...scope, revealedAt: now },
      from: change.from,
      span,
      edits: planned.edits.filter(
        (edit) => run.effective.has(edit) || !planned.additions.some((addition) => addition.edit === edit),
      ),
      change,
      original: { ...original.totals, system: original.system, cuts: within(span, chapter.cuts) },
      changed: {
        ...run.count(),
        system: systemOf(run.simulation),
        cuts: within(span, cutSpansOf({ header, entries: [...run.entries] })),
      },
      wasRepaired,
      wasLeftInCut: !original.ending.isWhole,
    };
  }
}

/** Where a board's own figures would mean nothing in the changed run, both runs are counted as free play is. */
function countingOf({ scope, from, replay }: Chapter, change: Change): Counting {
  const plain = { board: 'plain', revealedAt: null } as const;
  if (replacesCluster(change)) return { scope: plain, since: Math.max(from, change.from) };
  if (scope.board === 'canvas') return { scope, since: from };
  if (change.system !== undefined) return { scope: plain, since: from };
  if (scope.board !== 'reads') return { scope, since: from };
  const firstCut = replay.recording.entries.find(({ at, command }) => at >= from && isCut(command));
  return { scope, since: Math.min(firstCut?.at ?? Infinity, ...timesOfFaultsIn(change)) };
}

function systemOf({ plan: { system }, header }: Simulation): RunOutcome['system'] {
  const otherTitles = keysOf(header.stores ?? {}).map((store) => systemFor(system, `${store}/`).title);
  return { id: system.id, title: system.title, ...(otherTitles.length > 0 && { otherTitles }) };
}

function timesOfFaultsIn({ moved, added = [] }: Change): number[] {
  return [...moved, ...added].map(({ at }) => at);
}

function originalOf(chapter: Chapter, counting: Counting, progress: (share: number) => void): Original {
  const unchanged = { change: { ...NO_CHANGE, from: chapter.until }, additions: [], edits: [] };
  const run = new ChapterRun(chapter, unchanged, counting, progress);
  run.play();
  const { world } = run.simulation;
  const lastFault = run.entries.findLast(({ command }) => isFault(command) || isRepair(command));
  return {
    counting,
    totals: run.count(),
    system: systemOf(run.simulation),
    ending: run.ending,
    lastEventAt: world.operations.reduce(
      (last, { returned }) => Math.max(last, returned ?? chapter.until),
      lastFault?.at ?? 0,
    ),
  };
}

/** Whether the latest edit is a fault that comes when everything has happened, and no other edit prolongs the run. */
function isTooLate({ edits }: PlannedChange, { lastEventAt }: Original): boolean {
  const [edit, ...others] = edits;
  if (edit === undefined || others.length > 0 || edit.kind === 'omit' || edit.kind === 'move') return false;
  const isRepairing = edit.kind === 'heal' || edit.kind === 'restart' || edit.kind === 'end';
  return !isRepairing && edit.at > lastEventAt;
}

function recordingOf(run: ChapterRun, { replay }: Chapter, change: Change): Recording {
  const { header, now, seq } = run.simulation;
  const end: Entry = { seq: seq + 1, at: now, command: { kind: 'end' }, ref: null };
  const { entries, checkpoints } = replay.recording;
  const sharedCount = entries.findLastIndex(({ at }) => at < change.from) + 1;
  return {
    header,
    entries: [...run.entries, end],
    checkpoints: checkpoints.filter((one) => one.at < change.from && writtenAfter(one) <= sharedCount),
  };
}

function within(outer: Span, spans: readonly Span[]): Span[] {
  return spans
    .map(({ from, until }) => ({ from: Math.max(from, outer.from), until: Math.min(until, outer.until) }))
    .filter(({ from, until }) => from < until);
}
