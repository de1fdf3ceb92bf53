<script lang="ts">
  import type { CopiesFigure } from '#shared/practice/figure.ts';
  import { t } from '../messages.ts';
  import Node from './Node.svelte';
  import Value from './Value.svelte';

  const { figure }: { readonly figure: CopiesFigure } = $props();

  /** In three columns, the last of four copies would be alone in its row. */
  const columns = $derived(figure.copies.length === 4 ? 2 : 3);
</script>

<div class="copies v-stack">
  <p class="text-xs text-soft">{t('written')}</p>
  <ol class="h-wrap gap-1">
    {#each figure.written as value, index (value)}
      <li class="h-stack gap-1">
        {#if index > 0}<span aria-hidden="true">→</span>{/if}<Value {value} />
      </li>
    {/each}
  </ol>
  <ul style:--columns={columns}>
    {#each figure.copies as { node, value, isHighlighted } (node)}
      <li class={['h-stack gap-1', { isHighlighted }]}><Node name={node} /><Value {value} /></li>
    {/each}
  </ul>
</div>

<style>
  .copies {
    gap: var(--space-1);
    padding: var(--space-2);
    border-radius: 0.8em;
    background: var(--sunken);
    box-shadow: inset 0 0 0 1px var(--line);
  }
  p {
    line-height: 1.2;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: var(--space-1);
    margin-top: var(--space-1);
  }
  ul li {
    --chip-padding: 0.2em;
    padding: 0.2em 0.1em;
    border: 2px solid transparent;
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: 0.93em;
  }
  ul .isHighlighted {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
</style>
