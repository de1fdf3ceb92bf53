import { hasCut } from '../../../../../../shared/round/network.ts';
import { AnswerWatcher } from '../../../../diagrams/canvas/answer-watcher.ts';
import type { LiveCluster } from '../../../../live/live-cluster.svelte.ts';
import { everyFrame } from '../../../../ui/frames.ts';
import { sounds } from './sounds.svelte.ts';

/** Makes confirmed strokes, cuts and heals heard while sound is on. Call it while a component initialises. */
export function playClusterSounds(live: () => LiveCluster): void {
  $effect(() => {
    const { simulation, catchingUp } = live();
    if (!sounds.isOn || simulation === null || catchingUp) return;
    const { world } = simulation;
    const watcher = new AnswerWatcher(world);
    let wasCut = hasCut(world);
    return everyFrame(() => {
      if (watcher.take().some(({ answer }) => answer === 'yours')) sounds.play('stroke');
      if (hasCut(world) === wasCut) return;
      wasCut = !wasCut;
      sounds.play(wasCut ? 'cut' : 'heal');
    });
  });
}
