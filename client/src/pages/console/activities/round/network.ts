import type { LeastService } from '#client/src/diagrams/map/model.ts';
import { liveMapOf } from '#client/src/features/round/live-map.ts';
import type { GestureControls, Network } from '../../frame/activity.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
import { CONTROL } from '../../state/controls.ts';
import { t } from './messages.ts';

/** The class's own cluster. A past moment can be seen, but not changed. */
export function liveNetwork(
  clusterConsole: ClusterConsole,
  leastService?: () => LeastService | undefined,
): Network {
  const { classroom, live } = clusterConsole;
  const gestures: Pick<GestureControls, 'onselect' | 'oncommand'> = {
    onselect: (node) => clusterConsole.tap(node),
    oncommand: (command) => void clusterConsole.perform(CONTROL, command),
  };
  return {
    get map() {
      return liveMapOf(live, leastService?.());
    },
    /** A slow motion shows the links as they were, so the map must say that it does not. */
    get hint() {
      if (classroom.slowMotion?.shown) return t('presentMap');
      const isPredicting = classroom.phase === 'predict' && classroom.poll?.is === 'open';
      return isPredicting && clusterConsole.links.controls?.tool === 'cut' ? t('cutClosesVote') : undefined;
    },
    get links() {
      return clusterConsole.links.controls;
    },
    get gestures() {
      const { networkView, isNodeTapped, selected } = clusterConsole;
      if (live.pastView !== null || networkView === null) return null;
      const isSelected = isNodeTapped || classroom.drawer.panel === 'node';
      const names = classroom.isPresenting ? live.names : clusterConsole.names;
      return { ...gestures, networkView, names, selected: isSelected ? selected : null };
    },
  };
}
