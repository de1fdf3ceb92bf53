<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t as teamText } from '../../decisions/messages.ts';
  import { pointsText } from '../../decisions/team-text.ts';
  import type { PlayerPoints } from './standings.ts';
  import { t } from './messages.ts';

  /** Points by round, with the best of each column marked. */
  type Props = {
    readonly rounds: readonly string[];
    readonly rows: readonly PlayerPoints[];
    readonly hasTotal: boolean;
  };
  const { rounds, rows, hasTotal }: Props = $props();

  const ROWS_MAX = 8;
  const columns = $derived(hasTotal ? [...rounds, t('total')] : rounds);
  const cellsOf = ({ points, total }: PlayerPoints): PlayerPoints['points'] =>
    hasTotal ? [...points, total] : points;
  const best = $derived(columns.map((_, i) => Math.max(...rows.map((row) => cellsOf(row)[i] ?? -Infinity))));
</script>

<table>
  {#if rows.length > ROWS_MAX}
    <caption>
      {t('bestOf', { shown: ROWS_MAX, teams: rows.length })}
    </caption>
  {/if}
  <thead>
    <tr>
      <th scope="col">{teamText('points')}</th>
      {#each columns as label, i (i)}
        <th scope="col"><LessonText text={label} /></th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each rows.slice(0, ROWS_MAX) as row, i (i)}
      <tr>
        <th scope="row"><LessonText text={row.name} /></th>
        {#each cellsOf(row) as points, j (j)}
          {const isBest = $derived(points === best[j] && rows.some((other) => cellsOf(other)[j] !== points))}
          <td class={['tabular', { best: isBest, loss: (points ?? 0) < 0 }]}>
            {points === null ? '' : pointsText(points)}
            {#if isBest}<small>{t('best')}</small>{/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-collapse: separate;
    border-spacing: 0.2em;
    line-height: 1.15;
    table-layout: fixed;
    overflow-wrap: normal;
  }
  caption,
  thead th {
    color: var(--ink-soft);
    font-weight: 650;
    caption-side: bottom;
    vertical-align: bottom;
  }
  th:first-child {
    width: 26%;
    text-align: start;
  }
  td {
    padding: 0.15em;
    border-radius: 0.4em;
    background: var(--sunken);
    font-size: var(--type-l);
    font-weight: 780;
    text-align: center;
  }
  small {
    font-size: var(--type-xs);
    font-weight: 600;
  }
  .loss {
    color: var(--fail);
  }
  .best {
    background: var(--accent);
    color: var(--surface);
  }
  /* Equal columns would be narrower than their headings. */
  @container (orientation: portrait) and (max-width: 32rem) {
    table {
      table-layout: auto;
    }
  }
</style>
