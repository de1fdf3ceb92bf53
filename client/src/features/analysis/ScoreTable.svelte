<script lang="ts">
  import type { CoverageGap } from '#shared/analysis/coverage.ts';
  import type { Tally } from '#shared/checker/scorecard.ts';
  import { t } from './messages.ts';
  import { durationText, outcomeColumn, shareText, staleCountText } from './analysis-text.ts';

  type Part = { readonly name: string; readonly lasted: number | null; readonly tally: Tally };

  /** How operations went, a column for each side or group, so that they stand side by side in a narrow panel. */
  type Props = {
    readonly caption: string;
    /** `lasted`: virtual milliseconds; null where it is not a side. */
    readonly parts: readonly Part[];
    readonly gap: CoverageGap | null;
  };
  let { caption, parts, gap }: Props = $props();

  type Measure = { readonly name: string; readonly cell: (part: Part) => string; readonly style?: CellStyle };
  type CellStyle = (tally: Tally) => 'untested' | 'bad' | null;

  const lasted: Measure = {
    name: t('columns.lasted'),
    cell: (part) => (part.lasted === null ? '' : durationText(part.lasted)),
  };
  const counted: readonly Measure[] = [
    { name: outcomeColumn('ok'), cell: ({ tally }) => `${tally.ok}` },
    { name: outcomeColumn('fail'), cell: ({ tally }) => `${tally.fail}` },
    { name: outcomeColumn('info'), cell: ({ tally }) => `${tally.info}` },
    { name: t('columns.late'), cell: ({ tally }) => `${tally.late}` },
    { name: outcomeColumn('open'), cell: ({ tally }) => `${tally.open}` },
    { name: t('columns.down'), cell: ({ tally }) => `${tally.down}` },
    {
      name: t('columns.availability'),
      cell: ({ tally }) => shareText(tally.availability),
      style: ({ availability }) => (availability === null ? 'untested' : null),
    },
    { name: t('columns.median'), cell: ({ tally }) => durationText(tally.median) },
    { name: t('columns.p99'), cell: ({ tally }) => durationText(tally.p99) },
    {
      name: t('columns.stale'),
      cell: ({ tally }) => staleCountText(tally.stale, gap),
      style: badIf(({ stale }) => stale),
    },
    { name: t('columns.lost'), cell: ({ tally }) => `${tally.lost}`, style: badIf(({ lost }) => lost) },
  ];
  const measures = $derived(parts.some((part) => part.lasted !== null) ? [lasted, ...counted] : counted);

  function badIf(count: (tally: Tally) => number): CellStyle {
    return (tally) => (count(tally) > 0 ? 'bad' : null);
  }
</script>

<!-- A part that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll" tabindex="0" role="group" aria-label={caption}>
  <table>
    <caption>
      {caption}
    </caption>
    <thead>
      <tr>
        <td></td>
        {#each parts as { name }, index (index)}<th scope="col">{name}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each measures as { name, cell, style } (name)}
        <tr>
          <th scope="row">{name}</th>
          {#each parts as part, index (index)}<td class={style?.(part.tally)}>{cell(part)}</td>{/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .scroll {
    overflow-x: auto;
  }
  table {
    border-collapse: collapse;
    font-size: var(--text-xs);
    font-variant-numeric: tabular-nums;
  }
  caption {
    padding-bottom: var(--space-1);
    font-weight: 650;
    text-align: left;
  }
  th,
  td {
    min-width: 4.5rem;
    padding: 0.25rem var(--space-3) 0.25rem 0;
    border-bottom: 1px solid var(--line);
    text-align: right;
  }
  thead th {
    max-width: 9rem;
    font-weight: 650;
    vertical-align: bottom;
  }
  /* The names of the numbers stay in sight when somebody scrolls to a far side. */
  tr > :first-child {
    position: sticky;
    left: 0;
    background: var(--behind, var(--surface));
    color: var(--ink-soft);
    font-weight: 600;
    text-align: left;
  }
  .untested {
    color: var(--ink-soft);
    font-style: italic;
  }
  .bad {
    color: var(--fail);
    font-weight: 800;
  }
</style>
