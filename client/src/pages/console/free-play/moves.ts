import { isCut } from '../../../moments/faults.ts';
import { controlsOf } from '../controls/controls.ts';
import { t } from '../dashboard/messages.ts';
import { endMerge, mergeableKey, mergeOptionsOf, startMerge } from '../guidance/merge-moves.ts';
import { nextStepOf } from '../guidance/next-step.ts';
import { questionMoveOf } from '../guidance/suggested-question.ts';
import type { Move } from '../modes/mode.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';

export function mainMoveOf(clusterConsole: ClusterConsole): Move {
  const { merge } = clusterConsole.classroom;
  const controls = controlsOf(() => clusterConsole);
  if (clusterConsole.faults.some(isCut)) return { label: t('heal'), press: controls.heal };
  if (merge?.phase === 'open') {
    const isReady = merge.proposed > 0 || merge.students === 0;
    return { label: t('write'), ...(isReady && { press: () => endMerge(clusterConsole, 'class') }) };
  }
  const key = mergeableKey(clusterConsole);
  return key === null
    ? { label: t('cut'), press: controls.cut }
    : { label: t('merge'), press: () => startMerge(clusterConsole, { key }) };
}

export function optionsOf(clusterConsole: ClusterConsole): Move[] {
  return [
    nextStepOf(clusterConsole)?.button ?? [],
    questionMoveOf(clusterConsole) ?? [],
    mergeOptionsOf(clusterConsole),
  ].flat();
}
