<script lang="ts">
  import { positionOf, type Picture } from '#shared/boards/canvas/picture.ts';
  import type { LiveCluster } from '../../../../live/live-cluster.svelte.ts';
  import { groupStyle } from '../../../../ui/groups.ts';
  import Fitted from '../../../slides/Fitted.svelte';
  import { t } from '../messages.ts';
  import { concurrentStrokes } from './concurrent-strokes.ts';

  /** What is new in the round with vector clocks, shown on the first cell that both sides have painted. */
  const { live, picture }: { readonly live: LiveCluster; readonly picture: Picture } = $props();

  const strokes = $derived.by(() => {
    void live.situation;
    return live.simulation === null ? null : concurrentStrokes(live.simulation.world, picture);
  });
</script>

<Fitted>
  <section class="tint-accent text-strong">
    <h2>{t('clocks.title')}</h2>
    {#if strokes === null}
      <p class="text-soft">{t('clocks.waiting')}</p>
    {:else}
      {@const { row, column } = positionOf(strokes[0].cell, picture.size)}
      <p>{t('clocks.cell', { row: row + 1, column: column + 1 })}</p>
      {#each strokes as { group, operation: { id, node } } (id)}
        <div data-group={groupStyle(group).hue}>
          <p>{t('clocks.stroke', { node })}</p>
          <!-- A node confirms a stroke only on a cell that is blank in its copy, so the clock counts that stroke alone. -->
          <p class="clock h-wrap mono" translate="no">
            {#each strokes as { operation } (operation.id)}
              <b>{operation.node}:{operation.node === node ? 1 : 0}</b>
            {/each}
          </p>
        </div>
      {/each}
      <p>{t('clocks.concurrent')}</p>
    {/if}
  </section>
</Fitted>

<style>
  section {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(10em, 100%), 1fr));
    gap: 0.6em;
    align-content: start;
    padding: 0.7em;
    border-radius: 0.4em;
    line-height: 1.15;
  }
  section > :not(div) {
    grid-column: 1 / -1;
  }
  h2 {
    font-size: var(--type-xl);
    font-weight: 850;
  }
  div {
    padding: 0.4em 0.6em;
    border-inline-start: 0.4em solid var(--group-line);
    border-radius: 0.3em;
    background: var(--surface);
  }
  .clock {
    column-gap: 0.7em;
    color: var(--group-line);
    font-size: var(--type-2xl);
  }
</style>
