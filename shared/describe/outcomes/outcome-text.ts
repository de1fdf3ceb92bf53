import type { OutcomeClass, OutcomeKind } from '../outcome.ts';
import { t } from './messages.ts';

/** Legends and counts go by the mark (see `markOf`), and use the same words. */
type Outcome = OutcomeKind | OutcomeClass;

const NAMES = {
  pending: 'pending',
  open: 'pending',
  ok: 'ok',
  'not-applied': 'not-applied',
  failed: 'refused',
  fail: 'refused',
  abandoned: 'unanswered',
  unknown: 'unanswered',
  info: 'unanswered',
} as const satisfies Record<Outcome, string>;

/** For tables, counts and labels: "waiting". */
export function outcomeName(outcome: Outcome): string {
  return t(`name.${NAMES[outcome]}`);
}

/** For legends and lines that have room: "waiting for an answer". */
export function outcomePhrase(outcome: Outcome): string {
  const name = NAMES[outcome];
  return name === 'pending' || name === 'ok' ? t(`phrase.${name}`) : t(`name.${name}`);
}

/** Says whether it took effect, which the name "unanswered" leaves open. */
export function outcomeMeaning(outcome: Outcome): string {
  return t(`meaning.${outcome === 'abandoned' || outcome === 'unknown' ? outcome : NAMES[outcome]}`);
}
