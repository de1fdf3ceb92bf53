import type { CapEvidence } from '../../../../shared/analysis/trade-off.ts';
import { t } from './messages.ts';

export function capConclusion(evidence: CapEvidence): string {
  return `${t(`seen.${evidence}`)} ${t('theorem')}`;
}
