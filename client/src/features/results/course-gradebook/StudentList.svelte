<script lang="ts">
  /** One group of students in the preview of a filled gradebook. Empty groups are not shown. */
  type Props = {
    readonly title: string;
    readonly rows: readonly (readonly string[])[];
    readonly open?: boolean;
    readonly isWarning?: boolean;
  };
  let { title, rows, open = false, isWarning = false }: Props = $props();
</script>

{#if rows.length > 0}
  <details {open}>
    <summary class={{ 'text-fail': isWarning }}>{title}</summary>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a keyboard must be able to scroll it) -->
    <div tabindex="0">
      <table aria-label={title}>
        <tbody>
          {#each rows as cells, row (row)}
            <tr>
              {#each cells as text, column (column)}
                <td>
                  <bdi translate={column === 0 ? 'no' : 'yes'}>{text}</bdi>
                </td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  </details>
{/if}

<style>
  summary {
    padding-block: var(--space-1);
    font-weight: 650;
  }
  div {
    max-height: 11rem;
    overflow-y: auto;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
    font-size: var(--text-s);
  }
  td {
    padding: var(--space-1) var(--space-2);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  td:nth-child(3) {
    width: 20%;
    text-align: end;
  }
</style>
