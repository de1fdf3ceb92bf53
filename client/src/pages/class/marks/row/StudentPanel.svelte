<script lang="ts">
  import type { MarksRow, MarksTable, RowDetails } from '#shared/wire/marks.ts';
  import { ATTENDANCE } from '#shared/wire/points.ts';
  import { problemOf } from '#client/src/features/sign-in/problem.ts';
  import { fetchRowDetails } from '#client/src/net/marks.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import type { ClassMarks } from '../class-marks.svelte.ts';
  import CombineRows from './CombineRows.svelte';
  import { t } from '../messages.ts';
  import Panel from '../Panel.svelte';
  import StudentAnswers from './StudentAnswers.svelte';
  import StudentDevices from './StudentDevices.svelte';
  import type { Selection } from '../table-layout.ts';

  /** One student: where each of their points came from, and which devices their row combines. */
  type Props = {
    readonly marks: ClassMarks;
    readonly table: MarksTable;
    readonly row: MarksRow;
    readonly onselect: (selection: Selection | null) => void;
  };
  const { marks, table, row, onselect }: Props = $props();

  const attended = $derived(row.attendance.split('').filter((one) => one === ATTENDANCE.present).length);
  let details = $state.raw<RowDetails | null>(null);
  let problem = $state<string | null>(null);

  // Each new table brings a new row, and so loads its answers again.
  $effect(() => void load(row));

  async function load(wanted: MarksRow): Promise<void> {
    problem = null;
    try {
      const loaded = await fetchRowDetails(marks.request, wanted.person);
      if (wanted === row) details = loaded;
    } catch (error) {
      if (wanted !== row) return;
      details = null;
      problem = problemOf(error);
    }
  }

  /** The panel follows the record into its new row, where Undo is. */
  async function separate(person: string): Promise<void> {
    await marks.correct({ rows: { [person]: person } });
    if (marks.isSaved) onselect({ person });
  }
</script>

<Panel {marks} onclose={() => onselect(null)}>
  {#snippet title()}<bdi translate="no">{row.name}</bdi>{/snippet}
  {#snippet subtitle()}
    {#if row.studentId !== undefined}<Sentence parts={t.parts('studentId', { id: row.studentId })} /> ·{/if}
    {t('points', { total: row.total, outOf: table.outOf })} ·
    {t('attendance', { count: attended, total: table.meetings.length })}
  {/snippet}
  {#if problem !== null}
    <p role="alert" lang="en">{problem}</p>
    <div><Button size="s" onclick={() => void load(row)}>{common('tryAgain')}</Button></div>
  {:else if details === null}
    <p>{common('loading')}</p>
  {:else}
    <StudentDevices
      {details}
      oncorrect={(rows) => void marks.correct({ rows })}
      onseparate={(person) => void separate(person)}
    />
    <StudentAnswers {marks} {table} {details} onopen={(question) => onselect({ question })} />
  {/if}
  {#snippet footer()}<CombineRows {marks} {table} {row} />{/snippet}
</Panel>
