<script lang="ts">
  import type { ComparedRun } from '#shared/teaching/slide.ts';
  import OutcomeMark from '#client/src/ui/OutcomeMark.svelte';
  import { legendOf, rowsOf } from './comparison.ts';
  import Verdict from './Verdict.svelte';
  import { t } from '#client/src/text/figures/messages.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';

  type Props = { readonly columns: readonly string[]; readonly runs: readonly ComparedRun[] };
  const { columns, runs }: Props = $props();

  /** With more rows than this, a cell has only its mark, and the column's heading explains the marks. */
  const WORDED_ROWS_MAX = 8;
  const ROOMY_ROWS_MAX = 4;
  const rows = $derived(rowsOf(runs));
  const isGrouped = $derived(rows.length < runs.length);
  const isMarksOnly = $derived(rows.length > WORDED_ROWS_MAX && runs.some(({ cells }) => cells.length > 0));
</script>

<div class="paper">
  <table
    class={{ roomy: rows.length <= ROOMY_ROWS_MAX, grouped: isGrouped, dense: rows.length > WORDED_ROWS_MAX }}
  >
    <thead>
      <tr>
        <th class="text-soft text-strong" scope="col"><span class="unseen">{t('runs')}</span></th>
        {#each columns as column, index (index)}
          <th class="text-soft text-strong" scope="col">
            <span><LessonText text={column} inline /></span>
            {#if isMarksOnly}
              {#each legendOf(rows, index) as cell (cell.mark)}<Verdict {cell} />{/each}
            {/if}
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as { labels, cells }, index (index)}
        <tr>
          <th scope="row">
            <ul>
              {#each labels as label, place (place)}
                <li><LessonText text={label} inline /></li>
              {/each}
            </ul>
          </th>
          {#each cells as cell, place (place)}
            <td>
              {#if isMarksOnly && cell.mark !== null}
                <span class="mark" role="img" aria-label={cell.text}>
                  <OutcomeMark outcome={cell.mark} size="1.1em" />
                </span>
              {:else}
                <Verdict {cell} />
              {/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .paper {
    display: grid;
    padding: 0.2em 0.6em;
    border: 1px solid var(--line);
    border-radius: 0.7em;
    background: var(--surface);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--type-m);
    overflow-wrap: break-word;
  }
  th,
  td {
    padding: 0.25em 0.45em;
    text-align: start;
  }
  thead th {
    height: 1.8em;
    font-size: var(--type-s);
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25em;
    font-weight: 650;
  }
  .roomy {
    font-size: var(--type-xl);
  }
  .mark {
    display: flex;
  }
  .dense tbody :is(th, td) {
    padding-block: 0.05em;
  }
  .grouped:not(.dense) tbody th {
    width: 52%;
  }
  .grouped li {
    padding: 0.05em 0.45em;
    border-radius: 0.35em;
    background: var(--sunken);
    font-size: var(--type-s);
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .paper {
      padding-inline: 0.1em;
    }
    table,
    .roomy {
      font-size: 1em;
    }
    th,
    td {
      padding-inline: 0.25em;
    }
  }
</style>
