<script lang="ts">
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import Fitted from '../../frame/Fitted.svelte';
  import JoinPanel from '../../frame/JoinPanel.svelte';
  import { t as slideText } from '../../slides/messages.ts';
  import { t } from '../messages.ts';
  import type { WallModeProps } from '../modes/mode.ts';
  import WallFrame from '../round/WallFrame.svelte';

  /** How to join, and beside it the names of those who have, or else their nodes. */
  const { wall, join }: WallModeProps = $props();

  /** More could not be read from the last row. */
  const CHIPS_MAX = 30;
  /** Somebody who plays alone has no lobby. */
  const loadCluster = () => retryLoad(() => import('./LobbyCluster.svelte'));
  const byNode = $derived(Object.values(wall.live.names));
  /** Students who share a node come as one list. */
  const names = $derived(
    wall.students > byNode.length ? byNode.flatMap((shared) => shared.split(', ')) : byNode,
  );
  const chips = $derived(names.length > CHIPS_MAX ? names.slice(0, CHIPS_MAX - 1) : names);
  const { isMany, slide, summary } = $derived(wall.classroom);
  /** Beneath an interlude, the cluster may be one that the class only waits in. */
  const showsCluster = $derived(!isMany && slide === null && summary?.interlude === undefined);
  const headline = $derived({
    text: t(join.isLocked ? 'lockedTitle' : 'joinTitle'),
    detail: slideText(join.isLocked ? 'joinedAndLocked' : 'joined', { count: wall.students }),
  });
</script>

<WallFrame {wall} join={null} {headline}>
  <div class="lobby">
    <JoinPanel {join} />
    {#if chips.length > 0}
      <Fitted>
        <ul>
          {#each chips as name, index (index)}
            <li class="tint-accent text-strong" translate="no">
              <bdi>{name}</bdi>
            </li>
          {/each}
          {#if chips.length < names.length}
            <li class="tint-accent text-strong">
              {t('more', { count: names.length - chips.length })}
            </li>
          {/if}
        </ul>
      </Fitted>
    {:else if showsCluster}
      <!-- The class can join without the picture, so its place stays empty until it has loaded. -->
      {#await loadCluster()}
        <div></div>
      {:then { default: LobbyCluster }}
        <LobbyCluster {wall} />
      {:catch}
        <div></div>
      {/await}
    {/if}
  </div>
</WallFrame>

<style>
  .lobby {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    grid-template-rows: minmax(0, 1fr);
    gap: 1.2em;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    align-content: start;
    gap: 0.35em;
    font-size: var(--type-l);
  }
  li {
    padding: 0.15em 0.6em;
    border-radius: var(--radius-pill);
  }

  @media (orientation: portrait) {
    .lobby {
      grid-auto-flow: row;
      grid-auto-rows: minmax(0, 1fr);
    }
  }
</style>
