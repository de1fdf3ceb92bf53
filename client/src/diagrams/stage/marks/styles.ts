import { OUTCOME_MARKS, type OutcomeClass } from '#shared/describe/outcome.ts';
import type { SceneOutcome, SceneRequest, Tone } from '#shared/scene/model.ts';
import type { SequenceMessage } from '#shared/scene/message-sequence/model.ts';
import { namedColour } from '../parts/value-colours.ts';

type OutcomeStyle = { readonly icon: SceneOutcome; readonly tone: Tone };

const OUTCOME_STYLES: Readonly<Record<OutcomeClass, OutcomeStyle>> = {
  open: { icon: 'waiting', tone: 'plain' },
  ok: { icon: 'ok', tone: 'good' },
  fail: { icon: 'refused', tone: 'bad' },
  info: { icon: 'unanswered', tone: 'warning' },
};

export function outcomeStyleOf({ outcomeKind }: SceneRequest): OutcomeStyle {
  return OUTCOME_STYLES[outcomeKind === null ? 'open' : OUTCOME_MARKS[outcomeKind]];
}

/** Acknowledgements are grey, because green is a verdict on the whole request. */
export function messageColour({ role, values }: SequenceMessage): string {
  const named = namedColour(values[0]?.text ?? '');
  if (named !== undefined) return named;
  if (role === 'refusal') return 'var(--fail)';
  return role === 'ack' || role === 'background' ? 'var(--ink-faint)' : 'var(--accent)';
}
