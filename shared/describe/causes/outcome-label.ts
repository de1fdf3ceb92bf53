import { displayName } from '#shared/text/catalogue.ts';
import type { RequestOutcome } from '../outcome.ts';
import { outcomeName } from '../outcomes/outcome-text.ts';
import { t } from './messages.ts';

/** The outcome with its cause, for screens that do not show the literal error: "unanswered: timeout". */
export function outcomeLabel(outcome: RequestOutcome): string {
  const name = outcomeName(outcome.kind);
  if (!('cause' in outcome)) return name;
  // This cause would repeat "refused", or contradict "unanswered", where an earlier attempt may have taken effect.
  if (outcome.cause === 'refused') return name;
  const cause =
    outcome.holder === null
      ? t(`cause.${outcome.cause}`)
      : t('takenBy', { holder: displayName(outcome.holder) });
  return t('withCause', { outcome: name, cause });
}
