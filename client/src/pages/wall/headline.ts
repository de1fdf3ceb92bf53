import { lineAt } from '../../../../shared/analysis/narrative/chapters.ts';
import type { Line } from '../../../../shared/analysis/narrative/model.ts';
import { withStranded } from '../../../../shared/analysis/sides.ts';
import { t } from '../../diagrams/status/messages.ts';
import type { LiveCluster } from '../../live/live-cluster.svelte.ts';
import { writeAvailabilityOf, type WriteAvailability } from './write-availability.ts';

const VERDICT_SIGNS = { ok: 'serving', info: 'healing', fail: 'no-quorum' } as const;

/** The narrator's verdict if it has one, or else who can write. Null until the cluster has been drawn. */
export function headlineOf(live: LiveCluster): WriteAvailability | null {
  const { situation, simulation, networkView } = live.pastView ?? live;
  if (situation === null || simulation === null || networkView === null) return null;
  const availability = writeAvailabilityOf(withStranded(situation, simulation), networkView.groups);
  const line = live.catchingUp ? null : lineAt(live.narrative.current.lines, live.pastView?.at ?? Infinity);
  if (line?.verdict !== undefined) {
    const { tone } = line.verdict;
    return { parts: [line.verdict], sign: VERDICT_SIGNS[tone], tone, term: '', why: line.text };
  }
  if (line?.phase === 'diverged')
    return {
      ...availability,
      term: t('headline.split-brain'),
      why: line.text.replace(/^Split brain: /, ''),
    };
  return line?.phase === 'refused' || line?.phase === 'conflict'
    ? { ...availability, why: line.text }
    : availability;
}

/** What a screen reader is told. */
export function spokenLine({ narrative }: LiveCluster): Line | undefined {
  return narrative.current.lines.at(-1);
}
