import type { Line } from '#shared/analysis/narrative/model.ts';
import { failureOf } from '#shared/describe/failure.ts';
import { errorKindOf } from '#shared/describe/outcome.ts';
import { valuesOf, valuesText, valueText } from '#shared/describe/values.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { readIncidentOf } from '#shared/scene/incident.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import type { HeadlineText } from '../../round/headline.ts';
import { t } from './messages.ts';

/** A longer value would not fit a headline. */
const VALUE_LENGTH_MAX = 20;

/** Puts a stale or failed read in the place of a headline, unless the narrator's `lines` have told of something newer. */
export function withReadIncident(
  headline: HeadlineText,
  simulation: Simulation,
  lines: readonly Line[],
): HeadlineText {
  const incident = readIncidentOf(simulation, Math.max(lastTurnOf(lines), simulation.world.wholeSince ?? 0));
  switch (incident?.kind) {
    case undefined:
      return headline;
    case 'some-stale':
      // In a split brain, every read is stale for one side, and the writes matter more.
      return lines.at(-1)?.phase === 'diverged'
        ? headline
        : { text: t('someStale'), tone: 'fail', term: t('term.stale'), detail: headline.text };
    case 'stale':
      return { ...staleReadText(incident.read, incident.missed), tone: 'fail', term: t('term.stale') };
    case 'failed':
      return { ...failedReadText(incident.read), tone: 'fail', term: t('term.failed') };
  }
}

/** When the run last entered another phase. Whether writes are refused changes within one partition, so it is no turn. */
function lastTurnOf(lines: readonly Line[]): number {
  const stageOf = (line?: Line): string | undefined => (line?.phase === 'refused' ? 'cut' : line?.phase);
  return lines.findLast((line, index) => index > 0 && stageOf(line) !== stageOf(lines[index - 1]))?.at ?? 0;
}

type Words = Pick<HeadlineText, 'text' | 'detail'>;

function staleReadText({ node, result }: OperationRecord, missed: OperationRecord | null): Words {
  const [got, confirmed] = [valuesText(valuesOf(result)), valueText(missed?.value)];
  return missed === null || Math.max(got.length, confirmed.length) > VALUE_LENGTH_MAX
    ? { text: t('outdated', { node }), detail: t('outdated.why') }
    : { text: t('stale', { node, got, confirmed }), detail: t('stale.why', { writer: missed.node }) };
}

function failedReadText(read: OperationRecord): Words {
  const { node, options, error } = read;
  const kind = errorKindOf(read);
  const level = options?.['consistency'];
  const { cause } = failureOf(error ?? '');
  return {
    text: typeof level === 'string' ? t(`${kind}.level`, { node, level }) : t(kind, { node }),
    detail: cause === 'no-quorum' || cause === 'timeout' ? t(`failed.${cause}`, { node }) : (error ?? ''),
  };
}
