import type { CapEvidence, GuaranteeResult, TradeOff } from '../../../../shared/analysis/trade-off.ts';
import { t } from './messages.ts';

type GuaranteeLine = { readonly result: GuaranteeResult; readonly title: string; readonly evidence: string };

export function capConclusion(evidence: CapEvidence): string {
  return `${t(`seen.${evidence}`)} ${t('theorem')}`;
}

/** A run's consistency and availability, for the closing wall and the report. */
export function guaranteeLines(run: TradeOff): GuaranteeLine[] {
  const { consistency, availability } = run;
  return [
    { result: consistency, title: t(`consistency.${consistency}`), evidence: consistencyText(run) },
    { result: availability, title: t(`availability.${availability}`), evidence: availabilityText(run) },
  ];
}

function consistencyText(run: TradeOff): string {
  if (run.consistency === 'kept') return t('evidence.oneCopy');
  if (run.consistency === 'untested') return t('evidence.unsettled');
  const costs = (['lost', 'stale', 'conflicts'] as const).filter((cost) => run[cost] > 0);
  return costs.length === 0
    ? t('evidence.noSingleCopy')
    : costs.map((cost) => t(`evidence.${cost}`, run)).join('\n');
}

function availabilityText({ availability, requests, unserved }: TradeOff): string {
  return availability === 'untested'
    ? t('evidence.untried')
    : t('evidence.served', { served: requests - unserved, requests });
}
