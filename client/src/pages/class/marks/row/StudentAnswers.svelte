<script lang="ts">
  import type { MarksColumn, MarksTable, RowAnswer, RowDetails } from '#shared/wire/marks.ts';
  import { ATTENDANCE, CELL, earnsPoint } from '#shared/wire/points.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import CellMark from '../CellMark.svelte';
  import type { ClassMarks } from '../class-marks.svelte.ts';
  import { t } from '../messages.ts';
  import { meetingsOf } from '../table-layout.ts';
  import GivePoints from './GivePoints.svelte';

  /** What one student answered to each question, meeting by meeting, and the points that the teacher gives. */
  type Props = {
    readonly marks: ClassMarks;
    readonly table: MarksTable;
    readonly details: RowDetails;
    readonly onopen: (question: number) => void;
  };
  const { marks, table, details, onopen }: Props = $props();

  const id = $props.id();
  const record = $derived(details.row.person);
  const answers = $derived(new Map(details.answers.map((answer) => [answer.number, answer])));

  function hasChanged({ first, last }: RowAnswer): boolean {
    return first !== null && last !== null && first !== last;
  }

  function lacksPoint({ number, isCounted, pointFor }: MarksColumn): boolean {
    const answer = answers.get(number);
    return isCounted && answer !== undefined && answer.isGiven !== true && !earnsPoint(answer.cell, pointFor);
  }

  function remarksOn({ kind, isCounted, vote, pointFor }: MarksColumn, answer: RowAnswer): string[] {
    const { cell, carriedFrom } = answer;
    const remarks: string[] = [];
    if (cell === CELL.empty) remarks.push(t('answer.none'));
    else if (kind === 'goal') remarks.push(t(cell === CELL.right ? 'answer.reached' : 'answer.missed'));
    if (carriedFrom !== undefined) remarks.push(t('answer.carried', { number: carriedFrom }));
    if (details.records.some(({ lowers }) => lowers.includes(answer.number)))
      remarks.push(t('answer.otherDevice'));
    if (!isCounted) remarks.push(t('answer.uncounted'));
    else if (pointFor === 'any' && cell === CELL.wrong) remarks.push(t('answer.forAnswering'));
    else if (hasChanged(answer) && pointFor !== 'any') remarks.push(t(`answer.counts.${vote}`));
    return remarks;
  }
</script>

{#snippet labelled(label: string, text: string | null, isMarked: boolean)}
  <span>
    <span class="text-soft">{label}</span>
    <span class={{ 'text-strong': isMarked }}><LessonText text={text ?? ''} inline /></span>
  </span>
{/snippet}

{#each meetingsOf(table) as { title, columns }, meeting (meeting)}
  {const began = $derived(table.meetings[meeting]?.began ?? null)}
  {const canGive = $derived(began !== null && columns.some(({ column }) => lacksPoint(column)))}
  <div class="v-stack contained">
    <h3 id="{id}-meeting-{meeting}" class="text-xs text-soft">
      {title}{details.row.attendance[meeting] === ATTENDANCE.absent ? ` · ${t('wasAbsent')}` : ''}
    </h3>
    <GivePoints
      {marks}
      offer={canGive ? { record, kind: 'meetings', key: began ?? 0 } : null}
      subjectId="{id}-meeting-{meeting}"
      given={details.given.filter((one) => one.meeting === meeting)}
    />
    <ol>
      {#each columns as { column } (column.number)}
        {const { number, vote, isCounted } = $derived(column)}
        {const answer = $derived(answers.get(number))}
        {#if answer !== undefined}
          {const { cell, first, last, right } = $derived(answer)}
          <li>
            <button type="button" aria-label={t('openQuestion', { number })} onclick={() => onopen(number)}>
              {number}
            </button>
            <div>
              <p id="{id}-question-{number}" class="text-soft"><LessonText text={column.text} /></p>
              <p class="given">
                {#if hasChanged(answer)}
                  {@render labelled(t('answer.first'), first, vote === 'first')}
                  {@render labelled(t('answer.last'), last, vote === 'last')}
                {:else if (last ?? first) !== null}
                  {@render labelled('', last ?? first, true)}
                {/if}
                {#if cell === CELL.wrong && right.length > 0}
                  {@render labelled(t('answer.right'), right.join(' / '), false)}
                {/if}
              </p>
              <p class="text-faint">{remarksOn(column, answer).join(' ')}</p>
            </div>
            <div>
              {#if cell !== CELL.empty}<CellMark {cell} {isCounted} />{/if}
              {#if answer.isGiven}<CellMark cell="given" />{/if}
            </div>
            <div class="points v-stack contained">
              <GivePoints
                {marks}
                offer={lacksPoint(column) ? { record, kind: 'questions', key: number } : null}
                subjectId="{id}-question-{number}"
                given={details.given.filter(({ kind, key }) => kind === 'questions' && key === number)}
              />
            </div>
          </li>
        {/if}
      {/each}
    </ol>
  </div>
{/each}

<style>
  li {
    display: grid;
    grid-template-columns: 2rem minmax(0, 1fr) 1.25rem;
    column-gap: var(--space-1);
    align-items: start;
    padding-block: var(--space-2);
    border-top: 1px solid var(--line);
    line-height: 1.35;
  }
  button {
    min-height: 1.5rem;
    padding: 0;
    border: 0;
    background: none;
    font-weight: 700;
    text-align: start;
    text-decoration: underline var(--line-strong);
    text-underline-offset: 0.2em;
  }
  .points {
    grid-column: 2 / -1;
  }
  .points > :global(*) {
    margin-top: var(--space-1);
  }
  .given {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--space-3);
  }
</style>
