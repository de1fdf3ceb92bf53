import type { GuaranteeResult, TradeOff } from '../../../../../shared/analysis/trade-off.ts';
import type { Replayed, RequestTruth, Verdict } from '../../../../../shared/boards/plain/model.ts';
import { sacrificeOf } from '../../../../../shared/boards/plain/verdict.ts';
import type { Phase } from '../../../../../shared/round/phases.ts';
import type { OperationRecord } from '../../../../../shared/sim/operation.ts';
import { operationText } from '../../../text/operations.ts';
import type { HeadlineText } from '../../round/headline.ts';
import { t } from './messages.ts';

type GuaranteeLine = { readonly result: GuaranteeResult; readonly title: string; readonly evidence: string };

/** The headline of the reveal or the comparison. */
export function resultHeadline(phase: Phase, verdicts: Replayed<readonly Verdict[]>): HeadlineText {
  if (verdicts === 'failed') return { text: t('failed'), tone: 'fail', detail: '' };
  if (verdicts === null)
    return { text: t(phase === 'compare' ? 'replaying' : 'checking'), tone: 'info', detail: '' };
  const [only, ...others] = verdicts;
  if (only !== undefined && others.length === 0) return verdictHeadline(only);
  const haveChosen = verdicts.every((verdict) => sacrificeOf(verdict) !== 'untested');
  return {
    text: phase === 'compare' ? t('compared', { count: verdicts.length }) : t('several'),
    tone: 'info',
    detail: t(haveChosen ? 'theorem' : 'inconclusive'),
  };
}

/** What one system gave up, and how the round shows it. */
export function verdictHeadline(verdict: Verdict): HeadlineText {
  const sacrifice = sacrificeOf(verdict);
  const evidence = [
    verdict.consistency === 'given-up' && consistencyText(verdict).replaceAll('\n', ' '),
    verdict.availability === 'given-up' && t('unserved', verdict),
    sacrifice === 'untested' && verdict.unrelated === 0 && t('howToTest'),
    verdict.unrelated > 0 && t('unrelated', verdict),
  ];
  const detail = evidence.filter((sentence) => sentence !== false).join(' ');
  return { text: t(`gaveUp.${sacrifice}`), tone: sacrifice === 'untested' ? 'info' : 'fail', detail };
}

/** What was true of a request, whatever it was told. */
export function truthText(
  operation: OperationRecord,
  { truth, cause }: Pick<RequestTruth, 'truth' | 'cause'>,
): string {
  const isConfirmed = operation.class === 'ok' && operation.returned !== null;
  const fact =
    truth === 'kept' || truth === 'replaced' ? t(`truth.${truth}`, { isConfirmed }) : t(`truth.${truth}`);
  if (cause === undefined || truth === 'repeated') return fact;
  if (cause.request.kind === 'merge' && truth === 'lost') return `${fact} ${t('cause.merge')}`;
  const relation = truth === 'stale' || truth === 'conflicting' ? truth : 'other';
  return `${fact} ${t(`cause.${relation}`, { request: operationText(cause.request), node: cause.node })}`;
}

/** A run's consistency and availability. */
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
