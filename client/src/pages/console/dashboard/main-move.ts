import { isCut } from '../../../moments/faults.ts';
import { roundStepOf } from '../canvas/round-step.ts';
import { controlsOf } from '../controls/controls.ts';
import { endMerge, mergeableKey, startMerge } from '../guidance/merge-moves.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { t } from './messages.ts';

/** What the dashboard's large button does. Without `press`, it is disabled. */
export type MainMove = { readonly label: string; readonly press?: () => unknown };

export function mainMoveOf(clusterConsole: ClusterConsole): MainMove {
  const { canvas, merge } = clusterConsole.classroom;
  if (canvas !== null) return roundStepOf(clusterConsole, canvas);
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
