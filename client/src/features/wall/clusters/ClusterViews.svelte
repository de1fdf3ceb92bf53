<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import type { Simulation } from '#shared/engine/api.ts';
  import MergeBoard from '../../merge/MergeBoard.svelte';
  import { typedAddress } from '../../slides/join-details.ts';
  import PollView from '../../slides/PollView.svelte';
  import Clusters from './Clusters.svelte';
  import { t } from '../messages.ts';
  import type { WallModeProps } from '../modes/mode.ts';
  import Notice from '../notices/Notice.svelte';
  import { useGestures } from '../state/gestures.ts';
  import Pair from './Pair.svelte';
  import WholeScreen from '../WholeScreen.svelte';

  /** One, two or many clusters as an activity draws them, unless the teacher's poll or merge covers them. */
  type Props = WallModeProps &
    Pick<ComponentProps<typeof Pair>, 'headlineOf' | 'picture'> & {
      /** The whole wall, for one cluster. */
      readonly alone: Snippet<[Simulation]>;
    };
  const { wall, join, headlineOf, picture, alone }: Props = $props();

  const { view, classroom, live } = $derived(wall);
  const gestures = useGestures();
  const address = $derived(typedAddress(join.url));
  const open = (cluster: string): void => wall.enlarge(cluster);
</script>

{#if live.simulation === null}
  <Notice><p>{t('waiting')}</p></Notice>
{:else if view === 'poll' && classroom.question !== null}
  <WholeScreen code={join.code}><PollView poll={classroom.question} {join} /></WholeScreen>
{:else if view === 'merge' && classroom.merge !== null}
  <WholeScreen code={join.code}><MergeBoard merge={classroom.merge} {join} /></WholeScreen>
{:else if view === 'many'}
  <Clusters
    clusters={classroom.onWall}
    students={wall.students}
    code={join.code}
    url={join.url}
    {address}
    isNew={join.isNewAddress}
    onopen={open}
  />
{:else if view === 'two'}
  <Pair
    clusters={classroom.onWall}
    students={wall.students}
    code={join.code}
    address={join.isNewAddress ? `${t('newAddress')}: ${address}` : address}
    liveClusterOf={(cluster) => wall.liveClusterOf(cluster)}
    {headlineOf}
    {picture}
    onopen={open}
  />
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
    padding: 15vh 1.6vh 0;
    border: 0;
    background: none;
    font-size: var(--wall-small);
    font-weight: 700;
  }
  /* The teacher's gestures need the picture. */
  .aside {
    inset: 15vh auto auto 1.6vh;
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
