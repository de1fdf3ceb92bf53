<script lang="ts">
  import type { Snippet } from 'svelte';

  /**
   * A table whose rows become blocks on a narrow screen. There, a cell is headed by its `data-label`, and one of the class
   * `wide` has a line to itself.
   */
  const { columns, children }: { readonly columns: readonly string[]; readonly children: Snippet } = $props();
</script>

<table>
  <thead class="text-s text-soft">
    <tr>
      {#each columns as column (column)}<th scope="col">{column}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {@render children()}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
  }
  table :global(tr) {
    border-bottom: 1px solid var(--line);
  }
  table :global(:is(th, td)) {
    padding: var(--space-2) var(--space-3) var(--space-2) 0;
    text-align: left;
    vertical-align: baseline;
  }
  table :global(th) {
    white-space: nowrap;
  }
  @media screen and (min-width: 64rem) {
    table :global(:is(th, td)) {
      padding-right: var(--space-5);
    }
  }
  @media screen and (max-width: 44rem) {
    thead {
      display: none;
    }
    table :global(tr) {
      display: flex;
      flex-wrap: wrap;
      gap: 0 var(--space-3);
      padding: var(--space-2) 0;
    }
    table :global(:is(th, td)) {
      padding: 0;
    }
    table :global(:is(th, .wide)) {
      width: 100%;
    }
    table :global([data-label]::before) {
      content: attr(data-label) ': ';
      color: var(--ink-soft);
      font-weight: 400;
    }
    table :global(.wide > a) {
      display: flex;
    }
  }
  @media print {
    table {
      font-size: var(--text-s);
    }
    table :global(:is(th, td)) {
      padding-block: 0.1rem;
    }
  }
</style>
