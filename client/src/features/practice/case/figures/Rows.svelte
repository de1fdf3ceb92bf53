<script lang="ts">
  import type { Cell, RowsFigure } from '#shared/practice/figure.ts';
  import { nodeName } from '#shared/practice/nodes.ts';
  import VectorClock from '#client/src/diagrams/stage/parts/VectorClock.svelte';
  import Choice from '../Choice.svelte';
  import type { Choices } from '../choices.ts';
  import { t } from '../messages.ts';
  import Log from './Log.svelte';
  import Node from './Node.svelte';
  import Value from './Value.svelte';

  const { figure, choices }: { readonly figure: RowsFigure; readonly choices: Choices } = $props();

  const COLUMN_WIDTHS: Readonly<Record<Cell['kind'], string>> = {
    node: '2.2em',
    value: '4.6em',
    text: 'minmax(0, 1fr)',
    vector: 'minmax(0, 1fr)',
    log: 'minmax(0, 1fr)',
  };

  const columns = $derived(figure.rows[0]?.cells.map(({ kind }) => COLUMN_WIDTHS[kind]).join(' '));
</script>

{#snippet content(cell: Cell, heading: string | undefined)}
  {#if cell.kind === 'node'}
    <Node name={cell.node} isDown={cell.isDown} />
  {:else if cell.kind === 'value'}
    <Value value={cell.value} />
  {:else if cell.kind === 'text'}
    <span class="unseen">{heading}</span>
    <span class="text">{cell.text} <b class="text-accent">{cell.note}</b></span>
  {:else if cell.kind === 'vector'}
    <VectorClock
      clock={cell.counters.map((count, node) => ({ writer: nodeName(node), count, isAhead: false }))}
    />
  {:else}
    <Log terms={cell.terms} />
  {/if}
{/snippet}

<div class="rows" style:--row-columns={columns}>
  {#if figure.headings.length > 0}
    <div class="headings text-soft" aria-hidden="true">
      {#each figure.headings as heading (heading)}<span>{heading}</span>{/each}
    </div>
  {/if}
  {#each figure.rows as { item, cells, isHighlighted } (item)}
    <Choice {choices} {item} {isHighlighted} layout="row">
      {#each cells as cell, index (index)}
        <span class="cell h-stack gap-1">{@render content(cell, figure.headings[index])}</span>
      {/each}
      {#if cells.some((cell) => cell.kind === 'node' && cell.isDown)}
        <b class="down text-fail" aria-hidden="true">
          {t('down')}
        </b>
      {/if}
    </Choice>
  {/each}
</div>

<style>
  .rows {
    --row-gap: min(var(--space-2), 1.5vw);
    display: grid;
    gap: var(--space-1);
  }
  .headings {
    display: grid;
    grid-template-columns: var(--choice-box) var(--row-columns);
    gap: var(--row-gap);
    align-items: end;
    padding-inline: calc(var(--space-2) + 2px);
    line-height: 1;
  }
  .headings span {
    font-size: 0.82em;
  }
  .headings span:first-child {
    grid-column: 1 / 3;
  }
  .cell :global(.clock) {
    gap: 0.4em;
  }
  .cell :global(.counter) {
    padding: 0.2em 0.35em;
    color: var(--ink);
  }
  .text {
    font-size: 0.93em;
    font-variant-numeric: tabular-nums;
  }
  .down {
    position: absolute;
    right: var(--space-2);
    font-size: 0.82em;
  }
  .text b {
    display: block;
  }
</style>
