<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from './messages.ts';
  import { startMinutes, type PlanRow } from './model.ts';
  import RowText from './RowText.svelte';

  /** When each step begins, what is said or shown, and beside it what to ask. */
  type Props = {
    readonly rows: readonly PlanRow[];
    readonly startMinute: number;
    /** Shown above the first row, and printed on the same page. */
    readonly heading?: Snippet;
    /** The full plan shows more of each row than its headline. */
    readonly content?: Snippet<[PlanRow]> | undefined;
    readonly details?: Snippet<[PlanRow]> | undefined;
  };
  const { rows, startMinute, heading, content, details }: Props = $props();

  const starts = $derived(
    startMinutes(
      startMinute,
      rows.map(({ minutes }) => minutes),
    ),
  );
</script>

<ol>
  {#each rows as row, index (index)}
    {const { title, text, notes } = $derived(row)}
    {const minute = $derived(starts[index] ?? startMinute)}
    {#if title !== null || text !== null || notes.length > 0 || content !== undefined}
      <!-- Firefox and Safari ignore `break-after: avoid`, so the heading shares a box with its first row. -->
      <li>
        {#if index === 0}{@render heading?.()}{/if}
        <div class="row">
          <p class="time text-soft">{minute === starts[index - 1] ? '' : t('at', { minute })}</p>
          <div>
            {#if content !== undefined}{@render content(row)}{:else}<RowText {row} />{/if}
          </div>
          <div class="notes">
            {@render details?.(row)}
            {#each notes as note (note.text)}
              <p class={note.kind === 'ask' ? 'text-strong' : 'text-soft'}>
                <!-- Anybody can open a plan, so it must not promise privacy. -->
                {#if note.title !== ''}
                  <b class="text-accent">
                    {note.kind === 'private' ? t('teacherNote') : note.title}
                  </b>
                {/if}
                {note.text}
              </p>
            {/each}
          </div>
        </div>
      </li>
    {/if}
  {/each}
</ol>

<style>
  li {
    break-inside: avoid;
  }
  .row {
    display: grid;
    grid-template-columns: 3.6em minmax(0, 4fr) minmax(0, 5fr);
    gap: 0.25em 1.25em;
    padding: 0.6em 0;
    border-top: 1px solid var(--line);
  }
  .time {
    white-space: nowrap;
  }
  b {
    margin-inline-end: 0.25em;
    font-size: 0.88em;
    font-weight: 700;
  }
  @media screen and (max-width: 44rem) {
    .row {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  @media print {
    .row {
      column-gap: 0.9em;
      padding: 0.12em 0;
    }
  }
</style>
