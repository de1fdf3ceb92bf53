<script lang="ts">
  import { CHOICES, STAGES, type Summary } from '#shared/boards/reads/model.ts';
  import { t } from './messages.ts';
  import { stageText, waitText } from './texts.ts';

  /** The class's reads by choice, before and during the partition. It is sized in `em`. */
  const { summary }: { readonly summary: Summary } = $props();

  const COLUMNS = ['fresh', 'stale', 'errors', 'median', 'longest'] as const;
</script>

<table class="tabular">
  <thead>
    <tr>
      <td></td>
      {#each COLUMNS as column (column)}<th scope="col">{t(`column.${column}`)}</th>{/each}
    </tr>
  </thead>
  {#each STAGES as stage (stage)}
    <tbody>
      <tr>
        <th class="text-accent" colspan="6" scope="rowgroup">{stageText(stage, summary)}</th>
      </tr>
      {#each CHOICES as choice (choice)}
        {const { fresh, stale, errors, medianMs, longestMs } = $derived(summary[stage][choice])}
        <tr class="choice">
          <th scope="row">{t(`choice.${choice}`)}</th>
          <td class={{ 'tint-ok text-ok': fresh > 0 }}>{fresh}</td>
          <td class={{ 'tint-info text-info': stale > 0 }}>{stale}</td>
          <td class={{ 'tint-fail text-fail': errors > 0 }}>{errors}</td>
          <td>{fresh + stale === 0 ? '–' : waitText(medianMs)}</td>
          <td>{fresh + stale + errors === 0 ? '–' : waitText(longestMs)}</td>
        </tr>
      {/each}
    </tbody>
  {/each}
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    line-height: 1.15;
  }
  th,
  td {
    padding: 0.3em 0.25em;
  }
  tbody th {
    text-align: start;
  }
  [scope='rowgroup'] {
    vertical-align: bottom;
  }
  thead th {
    color: var(--ink-soft);
    font-size: var(--type-s);
  }
  .choice {
    border-block: 1px solid var(--line);
    font-size: var(--figures, 1em);
  }
  .choice td {
    font-weight: 800;
    text-align: center;
    white-space: nowrap;
  }
</style>
