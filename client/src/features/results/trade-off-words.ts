import type { CapEvidence, GuaranteeResult, TradeOff } from '../../../../shared/analysis/trade-off.ts';
import { counted } from '../../text/format.ts';

type GuaranteeLine = { readonly result: GuaranteeResult; readonly title: string; readonly evidence: string };

const RESULTS: Readonly<Record<GuaranteeResult, string>> = {
  kept: 'Kept',
  'given-up': 'Gave up',
  untested: 'Not tested:',
};
const THEOREM = 'The CAP theorem: during a network partition, no system can guarantee both.';

export const CAP_CONCLUSIONS: Readonly<Record<CapEvidence, string>> = {
  either: `You saw consistency without availability, and the reverse. ${THEOREM}`,
  consistency: `You saw consistency without availability. ${THEOREM}`,
  availability: `You saw availability without consistency. ${THEOREM}`,
};

/** A run's consistency and availability, for the closing wall and the report. */
export function guaranteeLines(run: TradeOff): GuaranteeLine[] {
  const { consistency, availability } = run;
  return [
    { result: consistency, title: `${RESULTS[consistency]} consistency`, evidence: consistencyText(run) },
    { result: availability, title: `${RESULTS[availability]} availability`, evidence: availabilityText(run) },
  ];
}

function consistencyText({ consistency, stale, lost, conflicts }: TradeOff): string {
  if (consistency === 'kept') return 'It answered like a single copy.';
  if (consistency === 'untested') return 'The requests of this run do not settle it.';
  const costs = [
    lost > 0 && `${counted(lost, { one: 'confirmed write', other: 'confirmed writes' })} lost`,
    stale > 0 && counted(stale, { one: 'stale read', other: 'stale reads' }),
    conflicts > 0 && counted(conflicts, { one: 'conflict', other: 'conflicts' }),
  ].filter((cost) => cost !== false);
  return costs.length > 0
    ? costs.map((cost) => `${cost}.`).join('\n')
    : 'No single copy could have given these answers.';
}

function availabilityText({ availability, requests, unserved }: TradeOff): string {
  if (availability === 'untested') return 'Not every side tried to write.';
  return `It served ${requests - unserved} of ${counted(requests, { one: 'request', other: 'requests' })} during the partition.`;
}
