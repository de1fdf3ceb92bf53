<script lang="ts">
  import { formatList } from '#shared/text/lists.ts';
  import type { MarksTable } from '#shared/wire/marks.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { t } from './messages.ts';
  import { sortedByName, type Selection } from './table-layout.ts';

  /** What waits for the teacher's decision: questions that were left early, and rows that say Check. */
  type Props = { readonly table: MarksTable; readonly onselect: (selection: Selection) => void };
  const { table, onselect }: Props = $props();

  const leftEarly = $derived(
    table.columns
      .filter(({ isCounted, exclusion }) => !isCounted && exclusion === 'not-shown')
      .filter(({ correction }) => correction?.isCounted === undefined)
      .map(({ number }) => number),
  );
  const toCheck = $derived(sortedByName(table.rows.filter(({ checks }) => checks.length > 0)));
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
