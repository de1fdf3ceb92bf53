import type { CapEvidence } from '#shared/analysis/trade-off.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { t as storyText } from '../messages.ts';
import { t } from './messages.ts';

export function capConclusion(evidence: CapEvidence): string {
  return joinSentences(t(`seen.${evidence}`), storyText('theorem'));
}
