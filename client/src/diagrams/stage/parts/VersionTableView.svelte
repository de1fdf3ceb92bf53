<script lang="ts">
  import type { VersionTable } from '#shared/scene/model.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import NoteLine from './NoteLine.svelte';
  import ValueChip from './ValueChip.svelte';
  import { t } from './messages.ts';

  const { table }: { readonly table: VersionTable } = $props();

  const hasAhead = $derived(table.rows.some(({ counters }) => counters.some(({ isAhead }) => isAhead)));
</script>

<table class="tabular">
  <caption class="text-soft">
    {table.title}
  </caption>
  <thead class="text-soft">
    <tr>
      <td></td>
      {#each table.writers as { id, label } (id)}
        <th><LessonText text={label} inline /></th>
      {/each}
      <td></td>
    </tr>
  </thead>
  <tbody>
    {#each table.rows as { value, counters, relation }, row (row)}
      <tr>
        <th class="title"><ValueChip {value} /></th>
        {#each counters as { count, isAhead }, column (column)}
          <td class={['count', { zero: count === 0, ahead: isAhead }]}>{count}</td>
        {/each}
        <td class="relation">
          {#if relation !== null}<NoteLine note={relation} />{/if}
        </td>
      </tr>
    {/each}
  </tbody>
  {#if hasAhead}
    <tfoot class="text-soft">
      <tr>
        <td colspan={table.writers.length + 2}><span class="key ahead"></span>{t('ahead')}</td>
      </tr>
    </tfoot>
  {/if}
</table>

<style>
  table {
    flex: none;
    margin: 0 auto;
    border-spacing: 0.15em 0.06em;
    line-height: 1.1;
    text-align: center;
    white-space: nowrap;
  }
  th,
  td {
    padding: 0;
  }
  thead th {
    padding-inline: 0.15em;
  }
  caption {
    font-weight: 700;
    white-space: normal;
  }
  tfoot td {
    padding-top: 0.2em;
  }
  .key {
    display: inline-block;
    width: 0.75em;
    height: 0.75em;
    margin-right: 0.3em;
    border-radius: 0.2em;
  }
  .title {
    padding-right: 0.4em;
    text-align: right;
  }
  .count {
    width: 1.7em;
    border-radius: 0.3em;
    background: var(--sunken);
    font-weight: 800;
  }
  .zero {
    color: var(--ink-faint);
    font-weight: 500;
  }
  .ahead {
    background: var(--ink);
    color: var(--on-ink);
  }
  .relation {
    padding-left: 0.4em;
    text-align: left;
  }
</style>
