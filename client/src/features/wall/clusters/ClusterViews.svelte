<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import type { Simulation } from '#shared/engine/api.ts';
  import MergeBoard from '../../merge/MergeBoard.svelte';
  import PollView from '../../slides/PollView.svelte';
  import { outcomesHeadline } from './cluster-outcomes.ts';
  import Clusters from './Clusters.svelte';
  import { t } from '../messages.ts';
  import type { WallModeProps } from '../modes/mode.ts';
  import Notice from '../notices/Notice.svelte';
  import WallFrame from '../round/WallFrame.svelte';
  import { useGestures } from '../state/gestures.ts';
  import Pair from './Pair.svelte';

  /** One, two or many clusters as an activity draws them, unless the teacher's poll or merge covers them. */
  type Props = WallModeProps &
    Pick<ComponentProps<typeof Pair>, 'headlineOf' | 'picture'> & {
      /** The whole wall, for one cluster. */
      readonly alone: Snippet<[Simulation]>;
    };
  const { wall, join, headlineOf, picture, alone }: Props = $props();

  const { view, classroom, live } = $derived(wall);
  const gestures = useGestures();
  const open = (cluster: string): void => wall.enlarge(cluster);
</script>

{#if live.simulation === null}
  <Notice><p>{t('waiting')}</p></Notice>
{:else if view === 'poll' && classroom.question !== null}
  <PollView poll={classroom.question} {join} isPage />
{:else if view === 'merge' && classroom.merge !== null}
  <MergeBoard merge={classroom.merge} {join} isPage />
{:else if view === 'two' || view === 'many'}
  {@const clusters = classroom.onWall}
  <WallFrame {wall} {join} headline={{ text: outcomesHeadline(clusters) }}>
    {#if view === 'many'}
      <Clusters {clusters} onopen={open} />
    {:else}
      <Pair
        {clusters}
        liveClusterOf={(cluster) => wall.liveClusterOf(cluster)}
        {headlineOf}
        {picture}
        onopen={open}
      />
    {/if}
  </WallFrame>
{:else}
  {@render alone(live.simulation)}
  {#if wall.isLarge}
    <button
      type="button"
      class={['back', { aside: gestures() !== undefined }]}
      onclick={() => wall.enlarge(null)}><span>{t('allClusters')}</span></button
    >
  {/if}
{/if}

<style>
  /* A press anywhere leads back, as a press has led here. The label keeps clear of the QR code. */
  .back {
    position: absolute;
    inset: 0;
    display: flex;
    align-items: start;
    padding: 20vh 1.6vh 0;
    border: 0;
    background: none;
    font-size: var(--wall-small);
    font-weight: 700;
  }
  /* The teacher's gestures need the picture. */
  .aside {
    inset: 20vh auto auto 1.6vh;
    z-index: 5;
    padding: 0;
  }
  .back span {
    padding: 0.4vh 1.6vh;
    border: 0.3vh solid var(--ink);
    border-radius: 99vh;
    background: var(--surface);
  }
</style>
