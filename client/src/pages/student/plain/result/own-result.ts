import { harmOf, REQUEST_HARMS, type RequestHarm } from '#shared/boards/plain/verdict.ts';
import type { RequestTruth, Tally } from '#shared/boards/plain/model.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import type { FateNotice } from '#shared/wire/fates.ts';
import { formatList } from '#shared/text/lists.ts';
import { t } from './messages.ts';

export type ResultLine = RequestTruth & { readonly operation: OperationRecord };

/** The reveal's truths with their requests, newest first. `fates` say how a later merge has ended a conflict. */
export function resultLines(
  truths: readonly RequestTruth[],
  history: readonly OperationRecord[],
  fates: readonly FateNotice[],
): ResultLine[] {
  return truths.toReversed().flatMap((truth) => {
    const operation = history.find(({ id }) => id === truth.id);
    if (operation === undefined) return [];
    const fate = truth.truth === 'conflicting' ? fates.find(({ id }) => id === truth.id)?.fate : undefined;
    return fate === undefined || fate === truth.truth
      ? { ...truth, operation }
      : { id: truth.id, truth: fate, operation, ...(truth.isUnserved && { isUnserved: true }) };
  });
}

export function worstOf(lines: readonly ResultLine[]): RequestHarm | 'fine' | 'idle' {
  return (
    REQUEST_HARMS.find((harm) => lines.some((line) => harmOf(line) === harm)) ??
    (lines.length === 0 ? 'idle' : 'fine')
  );
}

export function tallyText(tally: Tally): string {
  const counts = REQUEST_HARMS.flatMap((harm) => {
    const count = tally[harm] ?? 0;
    return count === 0 ? [] : t(`count.${harm}`, { count });
  });
  return t('tally', {
    requests: tally.requests,
    harms: counts.length === 0 ? t('count.none') : formatList(counts),
  });
}
