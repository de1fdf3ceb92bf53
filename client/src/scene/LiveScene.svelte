<script lang="ts">
  import type { Fold } from '../../../shared/engine/door.ts';
  import { sceneOf } from '../../../shared/scene/scene.ts';
  import type { ViewChoice } from './view-choice.ts';
  import ScenePicture from './ScenePicture.svelte';

  /** The picture of a cluster outside a lesson, computed in the browser. */
  type Props = {
    readonly fold: Fold;
    /** A fold advances in place, so something else has to change whenever it is worth another look. */
    readonly revision: unknown;
    readonly view: ViewChoice;
    readonly names?: Readonly<Record<string, string>>;
  };
  const { fold, revision, view, names = {} }: Props = $props();

  /** How long a request stays in the picture. Virtual milliseconds. */
  const RECENT = 15_000;

  const scene = $derived.by(() => {
    void revision;
    return sceneOf(fold, {
      view: view === 'auto' ? null : { kind: view },
      focus: [],
      since: fold.now - RECENT,
      labels: names,
      requests: [],
      planned: [],
    });
  });
</script>

<ScenePicture {scene} />
