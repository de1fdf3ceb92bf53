<script lang="ts">
  import { LOCALE } from '../../../text/format.ts';
  import type { Mark, ResultsTable } from './results-table.ts';
  import { homeworkWords } from './words.ts';

  let { table }: { readonly table: ResultsTable } = $props();

  const t = homeworkWords.table;
  const dates = new Intl.DateTimeFormat(LOCALE, { dateStyle: 'medium', timeStyle: 'short' });

  function verdictOf({ isRight, answer }: Mark): string {
    if (isRight === null) return t.ungraded;
    if (answer === null) return isRight ? t.reached : t.missed;
    return isRight ? t.isRight : t.isWrong;
  }

  function shareAt(column: number): string {
    const marks = table.rows.flatMap(({ marks }) => marks[column]?.isRight ?? []);
    return t.share(marks.filter(Boolean).length, marks.length);
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section aria-label={t.label} tabindex="0">
  <table>
    <thead>
      <tr>
        <th scope="col">{t.name}</th>
        <th scope="col">{t.finished}</th>
        <th scope="col">{t.right}</th>
        {#each table.columns as { title, text }, index (index)}
          <th scope="col" class="question"
            ><bdi>{title}</bdi> <small dir="auto" title={text}>{text}</small></th
          >
        {/each}
        <th scope="col">{t.savedAt}</th>
      </tr>
    </thead>
    <tbody>
      {#each table.rows as row, index (index)}
        <tr>
          <th scope="row">
            <bdi>{row.name}</bdi>
            {#each row.notes as note (note)}<small>{note}</small>{/each}
          </th>
          <td>{row.finished}</td>
          <td class="whole">{t.share(row.right, row.of)}</td>
          {#each row.marks as mark, column (column)}
            <td>
              {#if mark !== null}
                <b class={{ right: mark.isRight === true, wrong: mark.isRight === false }}
                  >{verdictOf(mark)}</b
                >
                {#if mark.answer !== null}<small dir="auto" title={mark.answer}>{mark.answer}</small>{/if}
              {/if}
            </td>
          {/each}
          <td class="whole">{dates.format(new Date(row.savedAt))}</td>
        </tr>
      {/each}
    </tbody>
    <tfoot>
      <tr>
        <th scope="row" colspan="3">{t.classRight}</th>
        {#each table.columns as _, column (column)}<td>{shareAt(column)}</td>{/each}
        <td></td>
      </tr>
    </tfoot>
  </table>
</section>

<style>
  section {
    overflow-x: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--text-s);
  }
  th,
  td {
    padding: var(--space-2) var(--space-3);
    border-bottom: 1px solid var(--line);
    text-align: start;
    vertical-align: top;
  }
  tbody th {
    position: sticky;
    left: 0;
    min-width: 8rem;
    background: var(--surface);
    overflow-wrap: anywhere;
  }
  .question {
    min-width: 13rem;
  }
  small {
    display: -webkit-box;
    overflow: hidden;
    color: var(--ink-soft);
    font-size: var(--text-xs);
    font-weight: 400;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
  .whole {
    white-space: nowrap;
  }
  .right {
    color: var(--ok);
  }
  .wrong {
    color: var(--fail);
  }
  tfoot {
    background: var(--sunken);
    font-weight: 650;
  }
</style>
