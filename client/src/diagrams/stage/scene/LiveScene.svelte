<script lang="ts">
  import type { Simulation } from '../../../../../shared/engine/api.ts';
  import { sceneOf, type SceneOptions } from '../../../../../shared/scene/scene.ts';
  import type { ViewChoice } from './view-choice.ts';
  import Stage from '../Stage.svelte';

  /** The picture of a cluster outside a lesson, computed in the browser. */
  type Props = {
    readonly simulation: Simulation;
    /** A simulation advances in place, so something else has to change whenever it is worth another look. */
    readonly revision: unknown;
    readonly view: ViewChoice;
    /** What a lesson says about this moment. */
    readonly staging?: Partial<SceneOptions> | null;
    readonly names?: Readonly<Record<string, string>>;
  };
  const { simulation, revision, view, staging = null, names = {} }: Props = $props();

  /** How long a request stays in the picture. Virtual milliseconds. */
  const RECENT = 15_000;

  const scene = $derived.by(() => {
    void revision;
    return sceneOf(simulation, {
      focus: [],
      since: simulation.now - RECENT,
      labels: names,
      requests: [],
      planned: [],
      ...staging,
      view: view === 'auto' ? (staging?.view ?? null) : { kind: view },
    });
  });
</script>

<Stage {scene} isLive />
