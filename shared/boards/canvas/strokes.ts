import type { RequestHarmKind } from '#shared/analysis/review/reasons.ts';
import type { Fate } from '#shared/analysis/fates/model.ts';
import { outcomeOf, type ErrorKind } from '#shared/describe/outcome.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { authorOf, parseKey, type Picture } from './picture.ts';

/**
 * What a painter was told. `taken` is a correct answer, and `failed` a refusal. The last two went unanswered: after
 * `unknown`, the stroke may still take effect, and after `abandoned` it cannot, because the write was never sent.
 */
export const ANSWERS = ['waiting', 'yours', 'taken', 'failed', 'unknown', 'abandoned'] as const;
export type Answer = (typeof ANSWERS)[number];

export type Stroke = {
  readonly operation: OperationRecord;
  readonly cell: number;
  readonly group: string;
  readonly painter: string;
  readonly answer: Answer;
  /** How long the answer took; 0 until it has come. Virtual milliseconds. */
  readonly waitedMs: number;
};

/** An answer that takes longer has waited for something other than the network. Virtual milliseconds. */
const DELAY_MS = 1000;

/** Screens list the strokes many times a second, and an answered one never changes. */
const answered = new WeakMap<OperationRecord, { readonly picture: Picture; readonly stroke: Stroke }>();

/** In the order in which they were sent. */
export function strokesIn(operations: readonly OperationRecord[], { number, size }: Picture): Stroke[] {
  const strokes: Stroke[] = [];
  for (const operation of operations) {
    let found = answered.get(operation);
    if (found === undefined) {
      const picture = operation.kind === 'reserve' ? parseKey(operation.key) : null;
      if (picture === null) continue;
      const { group, painter } = authorOf(operation.value);
      const waitedMs = (operation.returned ?? operation.invoked) - operation.invoked;
      found = {
        picture,
        stroke: { operation, cell: picture.cell, group, painter, answer: answerTo(operation), waitedMs },
      };
      if (operation.returned !== null) answered.set(operation, found);
    }
    if (found.picture.number === number && found.picture.size === size) strokes.push(found.stroke);
  }
  return strokes;
}

export function answerTo(operation: OperationRecord): Answer {
  const outcome = outcomeOf(operation);
  switch (outcome.kind) {
    case 'pending':
      return 'waiting';
    case 'ok':
      return 'yours';
    case 'not-applied':
      return 'taken';
    case 'failed':
      return outcome.cause === 'taken' ? 'taken' : 'failed';
    case 'abandoned':
    case 'unknown':
      return outcome.kind;
  }
}

/** It was refused, or went unanswered. */
export function hasError({ answer }: Pick<Stroke, 'answer'>): boolean {
  return answer === 'failed' || answer === 'unknown' || answer === 'abandoned';
}

/** The socket protocol documents `failed` for every error without an effect, and so reports `abandoned` as a flag. */
export type ReportedAnswer = { readonly answer: Answer; readonly isAbandoned?: true };

export function reportedAnswerOf(answer: Answer): ReportedAnswer {
  return answer === 'abandoned' ? { answer: 'failed', isAbandoned: true } : { answer };
}

/** For a stroke that has an error. */
export function strokeErrorOf({ answer, isAbandoned }: ReportedAnswer): ErrorKind {
  return answer === 'failed' && isAbandoned !== true ? 'refused' : 'unanswered';
}

export function countRefused(strokes: readonly Pick<Stroke, 'answer'>[]): number {
  return strokes.filter(({ answer }) => answer === 'failed').length;
}

/** The kinds of error that occur, with their counts. Without `refused`, as in older results, only the sum is known. */
export function splitErrors(
  errors: number,
  refused: number | undefined,
): { readonly kind: ErrorKind | 'errors'; readonly count: number }[] {
  const counts =
    refused === undefined
      ? ([{ kind: 'errors', count: errors }] as const)
      : ([
          { kind: 'refused', count: refused },
          { kind: 'unanswered', count: errors - refused },
        ] as const);
  return counts.filter(({ count }) => count > 0);
}

/** It was answered without an error, but late. */
export function hasWaited({ answer, waitedMs }: Pick<Stroke, 'answer' | 'waitedMs'>): boolean {
  return !hasError({ answer }) && waitedMs > DELAY_MS;
}

/** It got no error, but had to wait or is still waiting. `now`: virtual time. */
export function isDelayed(stroke: Stroke, now: number): boolean {
  return stroke.answer === 'waiting' ? now - stroke.operation.invoked > DELAY_MS : hasWaited(stroke);
}

/** The worst that a stroke suffered, if anything. */
export function harmToStroke(
  stroke: Pick<Stroke, 'answer'> & { readonly fate: Fate },
  wasDelayed: boolean,
): RequestHarmKind | null {
  if (stroke.fate === 'lost' || stroke.fate === 'conflicting') return stroke.fate;
  return hasError(stroke) || wasDelayed ? 'unserved' : null;
}

export function longestWaitInSeconds(strokes: readonly { readonly waitedMs: number }[]): number {
  return Math.round(Math.max(0, ...strokes.map(({ waitedMs }) => waitedMs)) / 1000);
}

type ToldStroke = Pick<Stroke, 'cell' | 'painter' | 'answer'>;

/** For each cell that more than one painter was told is theirs, the strokes that were confirmed. */
export function rivalStrokes<S extends ToldStroke>(strokes: readonly S[]): Map<number, S[]> {
  const byCell = new Map<number, S[]>();
  for (const stroke of strokes) {
    if (stroke.answer !== 'yours') continue;
    const rivals = byCell.get(stroke.cell) ?? [];
    if (rivals.every(({ painter }) => painter !== stroke.painter))
      byCell.set(stroke.cell, [...rivals, stroke]);
  }
  return new Map([...byCell].filter(([, rivals]) => rivals.length > 1));
}

/** The cells that more than one painter was told are theirs. */
export function promisedTwice(strokes: readonly ToldStroke[]): Set<number> {
  return new Set(rivalStrokes(strokes).keys());
}
