<script lang="ts">
  import { typedAddress } from '../../slides/join-details.ts';
  import ClusterViews from '../clusters/ClusterViews.svelte';
  import { headlineOf, spokenLine } from '../headline/headline.ts';
  import LivePicture from '../clusters/LivePicture.svelte';
  import { t } from '../messages.ts';
  import type { WallModeProps } from '../modes/mode.ts';
  import { speakLines } from '../state/speak-lines.svelte.ts';
  import Wall from './Wall.svelte';

  /** Clusters as they run, with the narrator's headlines. */
  const { wall, join }: WallModeProps = $props();

  const { live, place } = $derived(wall);

  // Of several clusters, nobody could follow all.
  speakLines(
    () => live,
    () => (wall.view === 'one' ? spokenLine(live) : undefined),
  );
</script>

<ClusterViews {wall} {join} headlineOf={(cluster) => headlineOf(cluster)?.parts ?? []}>
  {#snippet alone(simulation)}
    <Wall
      {live}
      {simulation}
      code={join.code}
      url={join.url}
      address={typedAddress(join.url)}
      isNew={join.isNewAddress}
      place={place && t('clusterOf', place)}
    />
  {/snippet}
  {#snippet picture(cluster)}<LivePicture live={cluster} />{/snippet}
</ClusterViews>
