import type { FailureCause } from './failure.ts';
import type { OutcomeClass, OutcomeKind, RequestOutcome } from './outcome.ts';

type OutcomeWords = {
  /** For tables, counts and labels. */
  readonly short: string;
  /** For legends and lines that have room. */
  readonly long: string;
  readonly meaning: string;
};

export const outcomeWords: Readonly<Record<OutcomeKind, OutcomeWords>> = {
  pending: { short: 'waiting', long: 'waiting for an answer', meaning: 'No response yet.' },
  ok: { short: 'OK', long: 'succeeded', meaning: 'It definitely took effect.' },
  'not-applied': {
    short: 'not applied',
    long: 'not applied',
    meaning: 'Nothing was changed: its condition didn’t hold, or there was nothing to change.',
  },
  failed: { short: 'failed', long: 'failed', meaning: 'It definitely did not take effect.' },
  unknown: {
    short: 'unknown',
    long: 'outcome unknown',
    meaning: 'It may have taken effect, may do so later, or may never.',
  },
};

/** The same words for counts, which are kept by class. */
export const outcomeClassWords: Readonly<Record<OutcomeClass, OutcomeWords>> = {
  open: outcomeWords.pending,
  ok: outcomeWords.ok,
  fail: outcomeWords.failed,
  info: outcomeWords.unknown,
};

const CAUSE_WORDS: Readonly<Record<Exclude<FailureCause, 'refused'>, string>> = {
  timeout: 'timeout',
  unreachable: 'unreachable',
  disconnected: 'connection lost',
  'no-quorum': 'no quorum',
  'leader-changed': 'leader changed',
  'server-error': 'server error',
  conflict: 'conflict',
  locked: 'locked',
  'vote-timeout': 'vote timeout',
  aborted: 'aborted',
  taken: 'taken',
  'sold-out': 'sold out',
  'insufficient-funds': 'not enough money',
  'half-done': 'half done',
};

/** The outcome with its cause, for screens that do not show the literal error: "failed: timeout". */
export function outcomeLabel(outcome: RequestOutcome): string {
  const { short } = outcomeWords[outcome.kind];
  if (outcome.kind !== 'failed' && outcome.kind !== 'unknown') return short;
  // "Refused" adds nothing to "failed", and would contradict "unknown", where an earlier attempt may have taken effect.
  if (outcome.cause === 'refused') return short;
  const cause = CAUSE_WORDS[outcome.cause];
  return outcome.holder === null ? `${short}: ${cause}` : `${short}: ${cause} by ${outcome.holder}`;
}
