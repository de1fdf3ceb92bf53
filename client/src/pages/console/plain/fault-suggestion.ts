import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { isolationOf, tellingFaultOf } from '#shared/teaching/guidance/telling-fault.ts';
import { MOVE_CONTROL } from '../guidance/next-step.ts';
import type { Move } from '../modes/mode.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { t } from './messages.ts';

/** It has no `move` if the large button makes the cut, or the cut is in force. */
export type FaultSuggestion = { readonly note: string; readonly move?: Move };

/** Before a round's cut: the fault that shows the system's own mechanism. During that fault: how long to keep it. */
export function faultSuggestionOf({ classroom, live, narrative, commands }: ClusterConsole): FaultSuggestion | null {
  const { simulation } = live;
  const round = classroom.roundOn('plain');
  const fault = simulation && tellingFaultOf(simulation);
  if (simulation === null || round === null || fault === null) return null;
  const { shows, seconds } = fault;
  if (isPartitioned(simulation.world)) {
    const { partition } = narrative.current;
    if (partition?.until !== null) return null;
    const isTelling = shows === 'fallback' || partition.sides.some(({ nodes }) => nodes.length === 1);
    const left = seconds - Math.floor((simulation.now - partition.from) / 1000);
    return isTelling && left > 0 ? { note: t('fault.wait', { seconds: left }) } : null;
  }
  if (round.phase !== 'warm-up') return null;
  if (shows === 'fallback') return { note: t('fault.fallback', { seconds }) };
  const isolation = isolationOf(simulation);
  // A prediction is about the cut between the groups.
  if (isolation === null || classroom.poll !== null) return null;
  const { node, key, command } = isolation;
  return {
    note: t(`fault.${shows}`, { node, key, seconds }),
    move: {
      label: t('fault.isolate', { node }),
      press: () => commands.isPending(MOVE_CONTROL) || commands.send(MOVE_CONTROL, command),
    },
  };
}
