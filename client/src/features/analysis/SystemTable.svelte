<script lang="ts">
  import { totalDuration } from '#shared/checker/scorecard.ts';
  import type { SystemRow } from './other-runs.ts';
  import { judgeWords as words } from './words.ts';
  import VerdictMark from './VerdictMark.svelte';

  /** The same class under every system, a line each. */
  let { rows }: { readonly rows: readonly SystemRow[] } = $props();
  const { columns } = words;
</script>

<!-- A part that scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll" tabindex="0" role="group" aria-label={words.compare}>
  <table class="data-table">
    <thead>
      <tr>
        <th scope="col">{words.system}</th>
        <th scope="col">{words.linearizable}</th>
        <th scope="col">{columns.availability}</th>
        <th scope="col">{columns.ok}</th>
        <th scope="col">{columns.fail}</th>
        <th scope="col">{columns.info}</th>
        <th scope="col">{columns.late}</th>
        <th scope="col">{columns.median}</th>
        <th scope="col">{columns.stale}</th>
        <th scope="col">{columns.lost}</th>
        <th scope="col">{words.splitBrain}</th>
        <th scope="col">{words.withoutQuorum}</th>
        <th scope="col">{words.skippedShort}</th>
      </tr>
    </thead>
    <tbody>
      {#each rows as row (row.id)}
        <tr>
          <th scope="row">{row.title}</th>
          {#if row.error !== null}
            <td colspan="12" class="error text-soft">{words.cannot}: {row.error}</td>
          {:else}
            {@const { everybody: tally, splitBrain, withoutQuorum } = row.scorecard}
            <td>
              <span class="verdict"
                ><VerdictMark verdict={row.linearizable.verdict} />
                {row.bots !== null && row.linearizable.verdict === 'vacuous'
                  ? words.tooLittle
                  : words.verdict[row.linearizable.verdict]}</span
              >
            </td>
            <td>{words.share(tally.availability)}</td>
            <td>{tally.ok}</td>
            <td>{tally.fail}</td>
            <td>{tally.info}</td>
            <td>{tally.late}</td>
            <td>{words.latency(tally.median)}</td>
            <td class={{ bad: tally.stale > 0 }}>{words.staleCount(tally.stale, row.gap)}</td>
            <td class={{ bad: tally.lost > 0 }}>{tally.lost}</td>
            <td>{words.times(totalDuration(splitBrain), splitBrain.length)}</td>
            <td>{words.times(totalDuration(withoutQuorum), withoutQuorum.length)}</td>
            <td>{row.skipped}</td>
          {/if}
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
    font-size: var(--text-xs);
    font-variant-numeric: tabular-nums;
  }
  th:nth-last-child(-n + 3) {
    min-width: 7rem;
  }
  .verdict {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    font-weight: 650;
    white-space: nowrap;
  }
  .bad {
    color: var(--fail);
    font-weight: 800;
  }
</style>
