import { lineAt } from '../../../../../shared/analysis/narrative/chapters.ts';
import { verdictOf } from '../../../../../shared/analysis/narrative/verdict.ts';
import { withStranded } from '../../../../../shared/analysis/sides.ts';
import { t } from '../../../diagrams/status/messages.ts';
import type { LiveCluster } from '../../../live/live-cluster.svelte.ts';
import { writeAvailabilityOf, type WriteAvailability } from './write-availability.ts';
import { spokenLineOf, type SpokenLine } from '../../../live/line-reader.ts';
import { factText, splitBrainText, verdictText } from '../../../text/narrative/fact-text.ts';

const VERDICT_SIGNS = { ok: 'serving', info: 'healing', fail: 'no-quorum' } as const;

/** The narrator's verdict if it has one, or else who can write. Null until the cluster has been drawn. */
export function headlineOf(live: LiveCluster): WriteAvailability | null {
  const { situation, simulation, networkView } = live.pastView ?? live;
  if (situation === null || simulation === null || networkView === null) return null;
  const availability = writeAvailabilityOf(withStranded(situation, simulation), networkView.groups);
  const line = live.catchingUp ? null : lineAt(live.narrative.current.lines, live.pastView?.at ?? Infinity);
  if (line === null) return availability;
  const { phase, fact } = line;
  const verdict = verdictOf(fact);
  if (verdict !== null) {
    const { tone } = verdict;
    return {
      parts: [{ text: verdictText(verdict), tone }],
      sign: VERDICT_SIGNS[tone],
      tone,
      term: '',
      why: factText(fact),
    };
  }
  if (fact.kind === 'diverged' || fact.kind === 'sold-twice' || fact.kind === 'promised-twice')
    return { ...availability, term: t('headline.split-brain'), why: splitBrainText(fact) };
  return phase === 'refused' || phase === 'conflict'
    ? { ...availability, why: factText(fact) }
    : availability;
}

/** What a screen reader is told. */
export function spokenLine({ narrative }: LiveCluster): SpokenLine | undefined {
  const line = narrative.current.lines.at(-1);
  return line && spokenLineOf(line);
}
