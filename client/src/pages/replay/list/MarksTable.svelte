<script lang="ts">
  import type { Gradebook } from '#shared/wire/gradebook.ts';
  import { byName, totalsOf } from '../../../features/report/gradebook.ts';
  import { t } from './messages.ts';

  /** Each student's totals, as in the gradebook's first columns. */
  let { marks }: { readonly marks: Gradebook } = $props();

  const { questions, parts = [], students } = $derived(marks);
  const columns = $derived(questions.length > 0 ? (['answered', 'first', 'final'] as const) : []);
</script>

<table class="data-table tabular">
  <thead>
    <tr class="text-soft">
      <th scope="col">{t('marks.student')}</th>
      <th scope="col">{t('marks.tookPart')}</th>
      {#each columns as column (column)}<th scope="col">{t(`marks.${column}`)}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each byName(students) as student, row (row)}
      {@const [total = 0, ...counts] = totalsOf(student.marks, questions)}
      <tr>
        <th scope="row" class="break-anywhere" translate="no">
          <bdi>{student.name}</bdi>
          {#if student.studentId !== undefined}<bdi class="id text-soft">{student.studentId}</bdi>{/if}
        </th>
        <td>{t('marks.share', { count: student.tookPart?.length ?? 0, total: parts.length })}</td>
        {#each columns as column, i (column)}<td>{t('marks.share', { count: counts[i] ?? 0, total })}</td
          >{/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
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
