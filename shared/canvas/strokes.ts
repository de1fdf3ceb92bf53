import { outcomeOf } from '../describe/outcome.ts';
import type { OperationRecord } from '../sim/operation.ts';
import { authorOf, cellOf, type Picture } from './picture.ts';

/** What a painter was told. `taken` is a correct answer. After `unknown`, the stroke may still take effect. */
export type Answer = 'waiting' | 'yours' | 'taken' | 'failed' | 'unknown';

export type Stroke = {
  readonly operation: OperationRecord;
  readonly cell: number;
  readonly group: string;
  readonly painter: string;
  readonly answer: Answer;
};

/** An answer that takes longer has waited for something other than the network. Virtual milliseconds. */
const DELAY_MS = 1000;

/** In the order in which they were sent. */
export function strokesIn(operations: readonly OperationRecord[], picture: Picture): Stroke[] {
  return operations.flatMap((operation) => {
    const cell = operation.kind === 'reserve' ? cellOf(operation.key, picture) : null;
    return cell === null
      ? []
      : [{ operation, cell, ...authorOf(operation.value), answer: answerTo(operation) }];
  });
}

function answerTo(operation: OperationRecord): Answer {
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
    case 'unknown':
      return 'unknown';
  }
}

export function hasError({ answer }: Pick<Stroke, 'answer'>): boolean {
  return answer === 'failed' || answer === 'unknown';
}

/** It got no error, but had to wait or is still waiting. `now`: virtual time. */
export function isDelayed(stroke: Stroke, now: number): boolean {
  const { invoked, returned } = stroke.operation;
  return !hasError(stroke) && (returned ?? now) - invoked > DELAY_MS;
}

/** The cells that more than one painter was told are theirs. */
export function promisedTwice(strokes: readonly Stroke[]): Set<number> {
  const owners = new Map<number, string>();
  const twice = new Set<number>();
  for (const { cell, painter, answer } of strokes) {
    if (answer !== 'yours') continue;
    if ((owners.get(cell) ?? painter) !== painter) twice.add(cell);
    owners.set(cell, painter);
  }
  return twice;
}
