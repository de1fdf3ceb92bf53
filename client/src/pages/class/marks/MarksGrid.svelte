<script lang="ts">
  import { tick } from 'svelte';
  import { isPlaceholderId } from '#shared/classroom/student-id.ts';
  import type { MarksTable } from '#shared/wire/marks.ts';
  import { ATTENDANCE, CELL } from '#shared/wire/points.ts';
  import Button from '#client/src/ui/Button.svelte';
  import SpokenText from '#client/src/ui/SpokenText.svelte';
  import CellMark from './CellMark.svelte';
  import { t } from './messages.ts';
  import { meetingsOf, rowsMatching, sortedByName, type Selection } from './table-layout.ts';

  /** A row for each student and a column for each question. `question` or `person` is the one whose panel is open. */
  type Props = {
    readonly table: MarksTable;
    readonly asksStudentIds: boolean;
    readonly question: number | undefined;
    readonly person: string | undefined;
    readonly onselect: (selection: Selection) => void;
  };
  const { table, asksStudentIds, question, person, onselect }: Props = $props();

  /** Drawing a thousand rows at once takes seconds. */
  const PAGE_ROWS = 100;
  let query = $state('');
  let limit = $state(PAGE_ROWS);
  let body = $state<HTMLTableSectionElement>();

  const meetings = $derived(meetingsOf(table));
  const sorted = $derived(sortedByName(table.rows));
  const found = $derived(rowsMatching(sorted, query));
  const hasCell = (cell: string): boolean => table.rows.some(({ cells }) => cells.includes(cell));

  async function showMore(): Promise<void> {
    const firstNew = limit;
    limit += PAGE_ROWS;
    await tick();
    body?.querySelectorAll('button')[firstNew]?.focus();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (A keyboard can only scroll what it can focus.) -->
<div class="scroller" tabindex="0" role="region" aria-label={t('table')}>
  <table class="tabular text-s">
    <colgroup span="2"></colgroup>
    {#each meetings as { columns }, meeting (meeting)}<colgroup span={columns.length + 1}></colgroup>{/each}
    <thead>
      <tr>
        <td class="name" colspan="2">
          <input type="search" aria-label={t('find')} placeholder={t('find')} bind:value={query} />
        </td>
        {#each meetings as { title, columns }, meeting (meeting)}
          <th class="meeting" scope="colgroup" colspan={columns.length + 1}><span>{title}</span></th>
        {/each}
        <td class="filler"></td>
      </tr>
      <tr>
        <th class="name" scope="col">{t('student')}</th>
        <th class="total" scope="col">{t('total')} <small>{t('outOf', { count: table.outOf })}</small></th>
        {#each meetings as { columns }, meeting (meeting)}
          <th class="here text-xs text-soft" scope="col">{t('here')}</th>
          {#each columns as { column: { number, kind, text, isCounted, isPrediction, correction } } (number)}
            <th class={{ open: number === question }} scope="col">
              <button
                type="button"
                class={{ 'text-faint': !isCounted }}
                title={text}
                aria-expanded={number === question}
                onclick={() => onselect({ question: number })}
              >
                <span class="unseen">{t('question', { number })}</span>
                <span aria-hidden="true"><u>{number}</u>{correction === undefined ? '' : '*'}</span>
                {#if kind === 'own'}
                  <small class="excerpt"><bdi>{text}</bdi></small>
                {:else}
                  <small>{t(isPrediction ? 'kind.prediction' : `kind.${kind}`)}</small>
                {/if}
                {#if !isCounted}<span class="unseen">{t('uncounted')}</span>{/if}
                {#if correction !== undefined}<span class="unseen">{t('corrected')}</span>{/if}
              </button>
            </th>
          {/each}
        {/each}
        <td class="filler"></td>
      </tr>
    </thead>
    <tbody bind:this={body}>
      {#each found.slice(0, limit) as row (row.person)}
        <tr class={{ selected: row.person === person }}>
          <th class={['name', { open: row.person === person }]} scope="row">
            <button
              type="button"
              aria-expanded={row.person === person}
              onclick={() => onselect({ person: row.person })}
            >
              <u class="break-anywhere"><bdi translate="no">{row.name}</bdi></u>
              {#if row.checks.length > 0}<span class="check text-xs tint-info">{t('check')}</span>{/if}
              {#if row.checks.length === 0 && row.waiting !== undefined}
                <span class="check text-xs tint-info">{t('waitingRow')}</span>
              {/if}
              {#if asksStudentIds && isPlaceholderId(row.studentId ?? '')}
                <span class="check text-xs text-soft">{t('noId')}</span>
              {/if}
              {#if row.isSeparated}<span class="check text-xs text-soft">{t('separatedRow')}</span>{/if}
            </button>
          </th>
          <td class="total">{row.total}</td>
          {#each meetings as { columns }, meeting (meeting)}
            {const isHere = $derived(row.attendance[meeting] === ATTENDANCE.present)}
            <td class={['here text-xs', isHere ? 'text-faint' : 'text-strong']}>
              {t(isHere ? 'present' : 'absent')}
            </td>
            {#each columns as { column: { number, isCounted }, index } (number)}
              {const cell = $derived(row.cells.charAt(index))}
              {const isGiven = $derived(row.given?.includes(number) === true)}
              <td class={{ hatched: !isCounted, selected: number === question }}>
                {#if cell !== CELL.empty || (isHere && !isGiven)}<CellMark {cell} {isCounted} />{/if}
                {#if isGiven}<CellMark cell="given" />{/if}
              </td>
            {/each}
          {/each}
          <td class="filler"></td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if found.length === 0}
    <p class="below text-s text-soft">{t('found', { count: 0 })}</p>
  {:else if found.length > limit}
    <p class="below h-stack h-wrap text-s text-soft">
      <Button size="s" onclick={() => void showMore()}>{t('more')}</Button>
      {t('shown', { count: limit, total: found.length })}
    </p>
  {/if}
</div>
<SpokenText sentences={query === '' ? [] : [t('found', { count: found.length })]} />
<p class="legend h-stack h-wrap text-xs text-soft" aria-hidden="true">
  {#each Object.values(CELL).filter((cell) => cell !== CELL.answered || hasCell(cell)) as cell (cell)}
    <CellMark {cell} showsWord />
  {/each}
  {#if table.rows.some(({ given }) => given !== undefined)}<CellMark cell="given" showsWord />{/if}
  <span class="h-stack gap-1"><span class="sample hatched"></span>{t('uncounted')}</span>
  {#if table.columns.some(({ correction }) => correction !== undefined)}<span>* {t('corrected')}</span>{/if}
  {#if table.counts === 'any'}
    <span>{t('anyAnswer')}</span>
  {:else if table.columns.some(({ pointFor }) => pointFor === 'any')}
    <span>{t('anyPrediction')}</span>
  {/if}
</p>

<style>
  .scroller {
    --name: clamp(6.25rem, 31vw, 11rem);
    --total: 3.25rem;
    position: relative;
    /* The table scrolls inside the window, so that its headings stay in view. */
    max-height: 85dvh;
    overflow: auto;
    /* What gets the focus must not end up under the names or the headings. */
    scroll-padding: 5.75rem 0 0 calc(var(--name) + var(--total));
  }
  .scroller:focus-visible,
  button:focus-visible {
    outline-offset: -3px;
  }
  table {
    width: 100%;
    border-spacing: 0;
  }
  th,
  td {
    padding: 0;
    background-color: var(--surface);
    text-align: center;
  }
  thead {
    position: sticky;
    top: 0;
    z-index: 2;
  }
  thead tr:last-child > * {
    border-bottom: 1px solid var(--line-strong);
  }
  tbody tr > * {
    border-bottom: 1px solid var(--line);
  }
  .name,
  .total {
    position: sticky;
    inset-inline-start: 0;
    z-index: 1;
  }
  th.name {
    min-width: var(--name);
    max-width: var(--name);
    text-align: start;
  }
  thead .name,
  .name button {
    padding-inline: var(--space-3) var(--space-1);
  }
  .total {
    inset-inline-start: var(--name);
    min-width: var(--total);
    max-width: var(--total);
    font-weight: 700;
  }
  .total,
  td.name {
    box-shadow: 1px 0 var(--line);
  }
  input {
    display: block;
    text-overflow: ellipsis;
    width: calc(var(--name) + var(--total) - var(--space-5));
    margin-block: var(--space-2) var(--space-1);
  }
  .meeting,
  .here {
    padding-inline: var(--space-3);
    border-inline-start: 1px solid var(--line);
    white-space: nowrap;
  }
  .meeting {
    text-align: start;
  }
  .meeting span {
    position: sticky;
    inset-inline-start: calc(var(--name) + var(--total) + var(--space-3));
  }
  .filler {
    width: 100%;
  }
  button {
    position: relative;
    width: 100%;
    min-width: 3.25rem;
    min-height: 1.875rem;
    padding: 0.125rem var(--space-1);
    border: 0;
    background: none;
    font-weight: 650;
    line-height: 1.3;
    text-align: inherit;
  }
  u {
    text-decoration-color: var(--line-strong);
    text-underline-offset: 0.2em;
  }
  small {
    display: block;
    color: var(--ink-soft);
    font-size: var(--text-xs);
    font-weight: 400;
    white-space: nowrap;
  }
  .excerpt {
    width: 6rem;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .check {
    display: inline-block;
    padding: 0 var(--space-1);
    border-radius: var(--radius-s);
    color: var(--info);
  }
  .hatched {
    background-image: repeating-linear-gradient(-45deg, transparent 0 5px, var(--line) 5px 6px);
  }
  td.selected,
  .selected td {
    background-color: var(--accent-tint);
  }
  .open {
    background-color: var(--accent);
  }
  .open :is(button, small) {
    color: var(--on-ink);
  }
  .open button:focus-visible {
    outline-color: var(--on-ink);
  }
  .below {
    position: sticky;
    inset-inline-start: 0;
    padding: var(--space-2) var(--space-3);
  }
  .legend {
    gap: 0 var(--space-4);
    padding: var(--space-2) var(--space-3);
  }
  .sample {
    width: 1.25rem;
    height: 1rem;
    border: 1px solid var(--line);
  }
  @media (pointer: coarse) {
    button {
      min-height: 2.75rem;
    }
  }
</style>
