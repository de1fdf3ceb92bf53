<script lang="ts">
  import type { Stroke } from '#shared/boards/canvas/strokes.ts';
  import { t } from '../messages.ts';

  /** The vector clock of one of two concurrent strokes, under its group's nodes. */
  const { stroke, rivals }: { readonly stroke: Stroke; readonly rivals: readonly Stroke[] } = $props();

  const { node } = $derived(stroke.operation);
</script>

<div>
  <p>{t('clocks.stroke', { node })}</p>
  <!-- A node confirms a stroke only on a cell that is blank in its copy, so the clock counts that stroke alone. -->
  <p class="clock mono" translate="no">
    {#each rivals as { operation } (operation.id)}
      <b class={{ own: operation.node === node }}>{operation.node}:{operation.node === node ? 1 : 0}</b>
    {/each}
  </p>
</div>

<style>
  div {
    padding: 0.3em 0.2em;
    border-radius: 0.4em;
    background: var(--surface);
    font-size: min(var(--type-s), 12.5cqw);
    font-weight: 650;
    line-height: 1.15;
  }
  .clock {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.4em;
    justify-content: center;
    color: var(--ink-soft);
    font-size: var(--type-l);
  }
  .own {
    color: var(--group-line);
  }
</style>
