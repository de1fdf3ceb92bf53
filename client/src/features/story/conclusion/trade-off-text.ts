import type { CapEvidence } from '#shared/analysis/trade-off.ts';
import { t as storyText } from '../messages.ts';
import { t } from './messages.ts';

export function capConclusion(evidence: CapEvidence): string {
  return `${t(`seen.${evidence}`)} ${storyText('theorem')}`;
}
