import type { OutcomeClass, OutcomeKind } from '../outcome.ts';
import { t } from './messages.ts';

/** Counts are kept by class, and use the same words. */
type Outcome = OutcomeKind | OutcomeClass;

function kindOf(outcome: Outcome): OutcomeKind {
  if (outcome === 'open') return 'pending';
  if (outcome === 'fail') return 'failed';
  return outcome === 'info' ? 'unknown' : outcome;
}

/** For tables, counts and labels: "unknown". */
export function outcomeName(outcome: Outcome): string {
  return t(`name.${kindOf(outcome)}`);
}

/** For legends and lines that have room: "outcome unknown". */
export function outcomePhrase(outcome: Outcome): string {
  return t(`phrase.${kindOf(outcome)}`);
}

export function outcomeMeaning(outcome: Outcome): string {
  return t(`meaning.${kindOf(outcome)}`);
}
