<script lang="ts">
  import type { Panel } from '../../../../shared/canvas/panels.ts';
  import { strokeCount } from '../../../../shared/canvas/words.ts';
  import { groupStyle } from '../../ui/groups.ts';
  import MarkIcon from './MarkIcon.svelte';
  import { byStatus } from './marks.ts';
  import { pictureWords as words } from './words.ts';

  /** What became of one side's strokes. It doubles as the legend of the picture's marks. */
  type Props = {
    readonly panel: Panel;
    /** Cells that are marked as promised twice. */
    readonly twice: ReadonlySet<number>;
    readonly isCompact: boolean;
  };
  const { panel, twice, isCompact }: Props = $props();

  const disputed = $derived(
    panel.strokes.filter(({ cell, answer }) => answer === 'yours' && twice.has(cell)).length,
  );
  const rows = $derived(
    byStatus(panel.strokes).flatMap(({ status, strokes }) => [
      { kind: status, count: strokes.length, text: words.status[status] },
      ...(status === 'yours' && disputed > 0
        ? [{ kind: 'twice', count: disputed, text: words.twice } as const]
        : []),
    ]),
  );
</script>

<div class:compact={isCompact || rows.length > 3} data-totals={panel.name}>
  <p class="name" data-group={groupStyle(panel.group).hue}>
    <b><bdi>{panel.name}</bdi></b>
    {words.nodes(panel.nodes.length)}
  </p>
  {#if rows.length > 0 && !isCompact}<p class="sent">{strokeCount(panel.strokes.length)}:</p>{/if}
  {#each rows as { kind, count, text } (kind)}
    <p class={['row', kind]}><b class="tabular"><MarkIcon {kind} /> {count}</b> {text}</p>
  {/each}
</div>

<style>
  div {
    display: grid;
    gap: 0.45em;
    font-weight: 650;
  }
  .name {
    color: var(--group-line);
  }
  b {
    font-size: 1.9em;
    font-weight: 850;
  }
  .sent {
    margin-block: -0.4em -0.2em;
  }
  .compact .sent {
    margin: 0;
  }
  .row {
    color: var(--ink-soft);
  }
  .row b {
    display: block;
  }
  .yours,
  .kept {
    color: var(--ok);
  }
  .lost,
  .error,
  .twice,
  .conflicting {
    color: var(--fail);
  }
  .compact {
    gap: 0.1em;
  }
  .compact b {
    display: inline;
    font-size: 1.1em;
  }
</style>
