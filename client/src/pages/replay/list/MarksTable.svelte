<script lang="ts">
  import type { Gradebook } from '#shared/wire/gradebook.ts';
  import { byName, totalsOf } from '#client/src/features/report/gradebook.ts';
  import { t } from './messages.ts';

  /** Each student's totals. A goal is their group's work and has no first answer, so it has its own column. */
  let { marks }: { readonly marks: Gradebook } = $props();

  const { questions, parts = [], students } = $derived(marks);
  const hasGoals = $derived(questions.some(({ isGoal }) => isGoal === true));
  const hasAnswers = $derived(questions.some(({ isGoal }) => isGoal !== true));
  const columns = $derived(hasAnswers ? (['answered', 'first', 'final'] as const) : []);
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (A keyboard can only scroll what it can focus.) -->
<div tabindex="0">
  <table class="data-table tabular">
    <thead>
      <tr class="text-soft">
        <th scope="col">{t('marks.student')}</th>
        <th scope="col">{t('marks.tookPart')}</th>
        {#each columns as column (column)}<th scope="col">{t(`marks.${column}`)}</th>{/each}
        {#if hasGoals}<th scope="col">{t('marks.goals')}</th>{/if}
      </tr>
    </thead>
    <tbody>
      {#each byName(students) as student, row (row)}
        {@const answers = totalsOf(student.marks, questions, ({ isGoal }) => isGoal !== true)}
        {@const goals = totalsOf(student.marks, questions, ({ isGoal }) => isGoal === true)}
        <tr>
          <th scope="row" class="break-anywhere" translate="no">
            <bdi>{student.name}</bdi>
            {#if student.studentId !== undefined}<bdi class="id text-soft">{student.studentId}</bdi>{/if}
          </th>
          <td>{t('marks.share', { count: student.tookPart?.length ?? 0, total: parts.length })}</td>
          {#each columns as column (column)}
            <td>{t('marks.share', { count: answers[column], total: answers.questions })}</td>
          {/each}
          {#if hasGoals}<td>{t('marks.share', { count: goals.final, total: goals.questions })}</td>{/if}
        </tr>
      {/each}
    </tbody>
  </table>
</div>
{#if hasGoals}<p class="text-s text-soft">{t('marks.goalsText')}</p>{/if}

<style>
  /* On a phone, the table scrolls sideways instead of squeezing the names. A shadow shows that there is more. */
  div {
    overflow-x: auto;
    background:
      linear-gradient(var(--surface), var(--surface)) right / 1rem 100% no-repeat local,
      linear-gradient(to right, transparent, var(--cable)) right / 0.75rem 100% no-repeat;
  }
  tbody th {
    min-width: 7.5em;
  }
  table {
    font-size: clamp(0.75rem, 3.4vw, var(--text-s));
  }
  thead th {
    vertical-align: bottom;
  }
  td {
    white-space: nowrap;
  }
  .id {
    font-weight: 400;
  }
</style>
