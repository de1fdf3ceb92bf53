import type { WitnessRequest } from '#shared/analysis/review/witness.ts';
import { harmlessCutHeadline, harmText, joinSentences } from '../review/finding-text.ts';
import type { GuaranteeResult, TradeOff } from '#shared/analysis/trade-off.ts';
import type { Replayed, RequestTruth, Verdict } from '#shared/boards/plain/model.ts';
import { sacrificeOf } from '#shared/boards/plain/verdict.ts';
import type { Phase } from '#shared/round/phases.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { operationText } from '../../../text/operations.ts';
import type { HeadlineText } from '../../round/headline.ts';
import { t } from './messages.ts';

type JudgedRun = TradeOff & Partial<Pick<Verdict, 'finding' | 'unrelated'>>;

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
  const { finding } = verdict;
  const sacrifice = sacrificeOf(verdict);
  const unrelated = verdict.unrelated - (finding?.harmed.crashes ?? 0);
  const uncounted = unrelated > 0 && t('unrelated', { unrelated });
  const harmless = sacrifice === 'untested' ? harmlessCutHeadline(finding) : null;
  // A complete partition forces a choice, so no harm only means that nobody put it to the test.
  if (
    harmless !== null &&
    (harmless.tone === 'fail' || finding?.partition !== 'complete' || finding.isFlapping)
  )
    return { ...harmless, detail: joinSentences(harmless.detail, uncounted) };
  const detail = joinSentences(
    verdict.consistency === 'given-up' && consistencyText(verdict).replaceAll('\n', ' '),
    verdict.availability === 'given-up' && t('unserved', verdict),
    sacrifice !== 'untested' && harmText(finding),
    sacrifice === 'untested' && verdict.unrelated === 0 && t('howToTest'),
    uncounted,
  );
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
export function guaranteeLines(run: JudgedRun): GuaranteeLine[] {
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
  if (costs.length > 0) return costs.map((cost) => t(`evidence.${cost}`, run)).join('\n');
  return [t('evidence.noSingleCopy'), ...(run.witness ?? []).map(witnessText)].join('\n');
}

function witnessText({ node, request, outcome, told }: WitnessRequest): string {
  const values = { node, request: operationText(request) };
  return told === undefined ? t(`witness.${outcome}`, values) : t('witness.told', { ...values, told });
}

function availabilityText({ availability, requests, unserved, finding, unrelated = 0 }: JudgedRun): string {
  if (availability !== 'untested') return t('evidence.served', { served: requests - unserved, requests });
  if (finding?.partition === null) return t('evidence.noCut');
  return t(unrelated > 0 ? 'evidence.unsettled' : 'evidence.untried');
}
