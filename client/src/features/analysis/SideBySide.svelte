<script lang="ts">
  import { totalDuration } from '#shared/checker/scorecard.ts';
  import type { RunJudgement } from '#shared/analysis/judge.ts';
  import type { AnalysisResult } from '#shared/analysis/analysed-run.ts';
  import type { OtherRun } from './other-runs.ts';
  import { clockTime, duration } from '../../text/format.ts';
  import { judgeWords as words } from './words.ts';

  /** A changed run beside the original: both scorecards, when they first differ, and what could not be done. */
  type Props = { readonly original: AnalysisResult; readonly other: OtherRun };
  let { original, other }: Props = $props();
  const { columns } = words;

  const rows = $derived.by(() => {
    const before = other.bots?.original ?? original;
    const texts = [before.judgement, other.judgement].map(textsOf);
    return (texts[0] ?? []).map(([name, was], index) => ({ name, was, now: texts[1]?.[index]?.[1] ?? '' }));
  });

  function textsOf({ scorecard, verdicts, anomalies, gap }: RunJudgement): [name: string, text: string][] {
    const { everybody: tally, withoutQuorum, splitBrain, conflicts } = scorecard;
    const models = verdicts.map(({ consistency, verdict, at }): [string, string] => [
      words.consistencies[consistency],
      `${other.bots !== null && verdict === 'vacuous' ? words.tooLittle : words.verdict[verdict]}${at === null ? '' : ` ${words.brokenAt(at)}`}`,
    ]);
    return [
      [columns.ok, String(tally.ok)],
      [columns.fail, String(tally.fail)],
      [columns.info, String(tally.info)],
      [columns.late, String(tally.late)],
      [columns.open, String(tally.open)],
      [columns.down, String(tally.down)],
      [columns.availability, words.share(tally.availability)],
      [columns.median, words.latency(tally.median)],
      [columns.p99, words.latency(tally.p99)],
      [columns.stale, words.staleCount(tally.stale, gap)],
      [columns.lost, String(tally.lost)],
      [words.withoutQuorum, words.times(totalDuration(withoutQuorum), withoutQuorum.length)],
      [words.splitBrain, words.times(totalDuration(splitBrain), splitBrain.length)],
      [words.longestDivergence, duration(scorecard.longestDivergence)],
      [words.conflicts, words.conflictsText(conflicts.opened, conflicts.merged)],
      ...(original.findings === undefined
        ? []
        : [[words.anomaliesTitle, String(anomalies.length)] as [string, string]]),
      ...models,
    ];
  }
</script>

<div class="both v-stack gap-3 text-s">
  {#if other.from > 0}<p class="text-soft">{words.oneUntil(other.from)}</p>{/if}
  {#if other.handedOver !== null}
    <p class="text-soft">
      {words.handedOver(other.title, other.handedOver.carried, other.handedOver.missed)}
    </p>
  {/if}
  {#if other.bots !== null}<p class="text-soft">{words.askedByBots(other.bots.asked)}</p>{/if}
  <p class="text-soft">{other.difference === null ? words.same : words.differs(other.difference.at)}</p>
  <table class="data-table">
    <thead>
      <tr
        ><td></td><th scope="col">{words.original}</th><th scope="col">{words.changedRun(other.title)}</th
        ></tr
      >
    </thead>
    <tbody>
      {#each rows as row, index (index)}
        <tr class={{ changed: row.was !== row.now }}>
          <th scope="row">{row.name}</th>
          <td>{row.was}</td>
          <td>{row.now}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if other.skipped.length > 0}
    <details>
      <summary>{words.skipped(other.skipped.length)}</summary>
      <ul>
        {#each other.skipped.slice(0, 50) as { seq, at, reason } (seq)}
          <li><span class="tabular">{clockTime(at)}</span> {reason}</li>
        {/each}
      </ul>
    </details>
  {/if}
</div>

<style>
  table {
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    font-weight: 500;
  }
  thead th,
  .changed td {
    font-weight: 750;
  }
</style>
