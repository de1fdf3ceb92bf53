<script lang="ts">
  import type { VersionTable } from '#shared/scene/model.ts';
  import NoteLine from './NoteLine.svelte';
  import ValueChip from './ValueChip.svelte';

  const { table }: { readonly table: VersionTable } = $props();
</script>

<table class="tabular">
  <thead class="text-soft">
    <tr>
      <th class="title">{table.title}</th>
      {#each table.writers as { id, label } (id)}<th>{label}</th>{/each}
      <td></td>
    </tr>
  </thead>
  <tbody>
    {#each table.rows as { value, counters, relation }, row (row)}
      <tr>
        <th class="title"><ValueChip {value} /></th>
        {#each counters as { count, isAhead }, column (column)}
          <td class="count" class:zero={count === 0} class:ahead={isAhead}>{count}</td>
        {/each}
        <td class="relation"
          >{#if relation !== null}<NoteLine note={relation} />{/if}</td
        >
      </tr>
    {/each}
  </tbody>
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
  thead .title {
    white-space: normal;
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
