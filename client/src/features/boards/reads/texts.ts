import { joinSentences } from '#shared/text/lists.ts';
import { withDownNodes } from '../down-nodes/down-text.ts';
import { harmlessCutHeadline, harmText } from '../review/finding-text.ts';
import {
  hasWaitedForHeal,
  PREDICTIONS,
  rightPredictionOf,
  type JudgedRead,
  type OwnResult,
  type Stage,
  type Summary,
} from '#shared/boards/reads/model.ts';
import type { HeadlineText } from '../../round/headline.ts';
import { t } from './messages.ts';

export function priceText(price: number | null): string {
  return price === null ? t('noPrice') : t('price', { price });
}

export function waitText(ms: number): string {
  return ms < 1000 ? t('milliseconds', { ms }) : t('seconds', { seconds: Math.round(ms / 100) / 10 });
}

/** A round of crashes alone has the stage `cut` too. */
export function stageText(stage: Stage, { finding }: Summary): string {
  const isCrashesAlone = finding?.partition === null && finding.hasCrashes;
  return t(stage === 'cut' && isCrashesAlone ? 'stage.crashes' : `stage.${stage}`);
}

export function verdictText(read: JudgedRead, isLagging: boolean): string {
  const [, , verdict, , , , isBlamed] = read;
  if (hasWaitedForHeal(read)) return t('verdict.waited');
  if (isLagging) return t('verdict.lagging');
  return t(`verdict.${verdict === 'stale' && isBlamed ? 'cutOff' : verdict}`);
}

export function predictionTexts(): string[] {
  return PREDICTIONS.map((prediction) => t(`prediction.${prediction}`));
}

export function resultHeadline(summary: Summary): HeadlineText {
  return withDownNodes(harmHeadline(summary), summary.down, 'price');
}

function harmHeadline(summary: Summary): HeadlineText {
  const { cut, control, blamed, finding } = summary;
  const harmless = harmlessCutHeadline(finding);
  if (harmless !== null && (harmless.tone === 'fail' || finding?.partition !== 'complete')) return harmless;
  if ([cut.own, cut.majority].every(({ fresh, stale, errors }) => fresh + stale + errors === 0))
    return { text: t('result.noReads'), detail: t('result.untested'), tone: 'info' };
  const text = t(cut.majority.waited === undefined ? 'result.harm' : 'result.unserved', {
    stale: cut.own.stale,
    errors: cut.majority.errors,
  });
  if (control === null) return { text, detail: t('result.noControl'), tone: 'info' };
  if (blamed.stale + blamed.errors + (finding?.harmed.cuts ?? 0) === 0)
    return {
      text: t('result.noHarm'),
      detail: t(cut.own.stale > 0 ? 'result.lagging' : 'result.untested'),
      tone: 'info',
    };
  const term = rightPredictionOf(summary) === null ? (blamed.stale > 0 ? 'stale' : 'errors') : 'both';
  const detail = joinSentences(t('result.control', control), harmText(finding));
  return { text, term: t(`term.${term}`), detail, tone: 'fail' };
}

/** What the partition meant for one student. */
export function ownHeadline({ reads, lagging = [], reasons = [] }: OwnResult): {
  text: string;
  tone: 'ok' | 'fail' | 'plain';
} {
  const verdicts = reads.filter(([stage]) => stage === 'cut').map(([, , verdict]) => verdict);
  const stale = verdicts.filter((verdict) => verdict === 'stale').length;
  const errors = verdicts.filter((verdict) => verdict === 'error').length;
  const lagged = lagging.filter((index) => reads[index]?.[0] === 'cut').length;
  const isUnharmed = errors === 0 && stale === lagged;
  if (isUnharmed && reasons.some(({ cause }) => cause === 'crashes'))
    return { text: t('own.crashes'), tone: 'fail' };
  if (verdicts.length === 0) return { text: t('own.noReads'), tone: 'plain' };
  return isUnharmed
    ? { text: t(lagged > 0 ? 'own.lagging' : 'own.fresh'), tone: 'ok' }
    : {
        text: t('own.unserved', { stale, errors }),
        tone: 'fail',
      };
}
