import type { Situation } from '../../../../shared/analysis/situation.ts';
import { sentence } from '../../text/format.ts';
import { t } from './messages.ts';

/** A shorter wait is over before anybody has read of it. Virtual milliseconds. */
const WORTH_SAYING = 1000;

/** A situation in a sentence; after a heal with the reason why nothing has changed yet. */
export function whyOf({ text, late }: Pick<Situation, 'text' | 'late'>): string {
  if (late === null || late.retryIn < WORTH_SAYING) return sentence(text);
  return `${sentence(text)} ${t('late', { messages: late.messages, seconds: Math.ceil(late.retryIn / 1000) })}`;
}
