<script lang="ts">
  import { formatList } from '#shared/text/lists.ts';
  import type { MarksTable } from '#shared/wire/marks.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { guardTapsOnChange } from '#client/src/ui/tap-guard.svelte.ts';
  import type { ClassMarks } from './class-marks.svelte.ts';
  import { t } from './messages.ts';
  import { sortedByName, type Selection } from './table-layout.ts';

  /** What waits for the teacher's decision: questions that were left early, rows that say Check, and second devices. */
  type Props = {
    readonly marks: ClassMarks;
    readonly table: MarksTable;
    readonly onselect: (selection: Selection) => void;
  };
  const { marks, table, onselect }: Props = $props();

  const leftEarly = $derived(
    table.columns
      .filter(({ isCounted, exclusion }) => !isCounted && exclusion === 'not-shown')
      .filter(({ correction }) => correction?.isCounted === undefined)
      .map(({ number }) => number),
  );
  const toCheck = $derived(sortedByName(table.rows.filter(({ checks }) => checks.length > 0)));
  /** Whether a device has lowered a mark shows only in the whole table, so no part of it confirms devices at once. */
  const waiting = $derived(marks.isWholeClass ? table.rows.filter((row) => row.waiting !== undefined) : []);
  /** The records that the last press confirmed. */
  let confirmed = $state.raw<readonly string[]>([]);

  async function confirmAll(): Promise<void> {
    const rows = Object.fromEntries(waiting.flatMap((row) => Object.entries(row.waiting ?? {})));
    await marks.correct({ rows });
    if (marks.isSaved) confirmed = Object.keys(rows);
  }

  async function undoConfirmation(): Promise<void> {
    await marks.correct({ rows: Object.fromEntries(confirmed.map((record) => [record, null])) });
    if (marks.isSaved) confirmed = [];
  }
</script>

{#if leftEarly[0] !== undefined}
  {const number = $derived(leftEarly[0])}
  <p class="h-stack h-wrap tint-info text-s">
    {t('leftEarly', { count: leftEarly.length, numbers: formatList(leftEarly.map(String)) })}
    <button type="button" onclick={() => onselect({ question: number })}>
      {t('openQuestion', { number })}
    </button>
  </p>
{/if}
{#if toCheck[0] !== undefined}
  {const { person, name } = $derived(toCheck[0])}
  <p class="h-stack h-wrap tint-info text-s">
    {t('toCheck', { count: toCheck.length })}
    <button type="button" onclick={() => onselect({ person })}>
      <Sentence parts={t.parts('openRow', { name })} />
    </button>
  </p>
{/if}
{#if waiting.length > 0 || confirmed.length > 0}
  {const isWaiting = $derived(waiting.length > 0)}
  <p class="h-stack h-wrap tint-info text-s">
    {isWaiting ? t('waiting', { count: waiting.length }) : t('confirmedAll', { count: confirmed.length })}
    <button
      type="button"
      onclick={() => marks.isBusy || void (isWaiting ? confirmAll() : undoConfirmation())}
      {@attach guardTapsOnChange(() => String(isWaiting))}
    >
      {t(isWaiting ? 'confirmAll' : 'undo')}
    </button>
  </p>
{/if}

<style>
  p {
    justify-content: space-between;
    row-gap: 0;
    padding: var(--space-1) var(--space-3);
  }
  button {
    min-height: 1.875rem;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 650;
    text-decoration: underline;
    text-underline-offset: 0.18em;
  }
</style>
