<script lang="ts">
  import { totalDuration } from '#shared/checker/scorecard.ts';
  import type { RunJudgement } from '#shared/analysis/judge.ts';
  import type { AnalysisResult } from '#shared/analysis/analysed-run.ts';
  import type { OtherRun } from './other-runs.ts';
  import { clockTime, duration } from '#client/src/text/format.ts';
  import { t } from './messages.ts';
  import {
    durationText,
    outcomeColumn,
    shareText,
    staleCountText,
    timeText,
    timesText,
  } from './analysis-text.ts';

  /** A changed run beside the original: both scorecards, when they first differ, and what could not be done. */
  type Props = { readonly original: AnalysisResult; readonly other: OtherRun };
  let { original, other }: Props = $props();

  const rows = $derived.by(() => {
    const before = other.bots?.original ?? original;
    const texts = [before.judgement, other.judgement].map(textsOf);
    return (texts[0] ?? []).map(([name, was], index) => ({ name, was, now: texts[1]?.[index]?.[1] ?? '' }));
  });

  function textsOf({ scorecard, verdicts, anomalies, gap }: RunJudgement): [name: string, text: string][] {
    const { everybody: tally, withoutQuorum, splitBrain, conflicts } = scorecard;
    const models = verdicts.map(({ consistency, verdict, at }): [string, string] => [
      t(`consistencies.${consistency}`),
      `${other.bots !== null && verdict === 'vacuous' ? t('tooLittle') : t(`verdict.${verdict}`)}${at === null ? '' : ` ${t('brokenAt', { time: timeText(at) })}`}`,
    ]);
    return [
      [outcomeColumn('ok'), String(tally.ok)],
      [outcomeColumn('fail'), String(tally.fail)],
      [outcomeColumn('info'), String(tally.info)],
      [t('columns.late'), String(tally.late)],
      [outcomeColumn('open'), String(tally.open)],
      [t('columns.down'), String(tally.down)],
      [t('columns.availability'), shareText(tally.availability)],
      [t('columns.median'), durationText(tally.median)],
      [t('columns.p99'), durationText(tally.p99)],
      [t('columns.stale'), staleCountText(tally.stale, gap)],
      [t('columns.lost'), String(tally.lost)],
      [t('withoutQuorum'), timesText(totalDuration(withoutQuorum), withoutQuorum.length)],
      [t('splitBrain'), timesText(totalDuration(splitBrain), splitBrain.length)],
      [t('longestDivergence'), duration(scorecard.longestDivergence)],
      [t('conflicts'), t('conflictsText', { opened: conflicts.opened, merged: conflicts.merged })],
      ...(original.findings === undefined
        ? []
        : [[t('anomaliesTitle'), String(anomalies.length)] as [string, string]]),
      ...models,
    ];
  }
</script>

<div class="both v-stack gap-3 text-s">
  {#if other.from > 0}<p class="text-soft">{t('oneUntil', { time: clockTime(other.from) })}</p>{/if}
  {#if other.handedOver !== null}
    <p class="text-soft">
      {t('handedOver', {
        system: other.title,
        carried: other.handedOver.carried,
        missed: other.handedOver.missed,
      })}
    </p>
  {/if}
  {#if other.bots !== null}<p class="text-soft">{t('askedByBots', { count: other.bots.asked })}</p>{/if}
  <p class="text-soft">
    {other.difference === null ? t('same') : t('differs', { time: clockTime(other.difference.at) })}
  </p>
  <table class="data-table">
    <thead>
      <tr>
        <td></td>
        <th scope="col">{t('original')}</th>
        <th scope="col">
          {t('changedRun', { system: other.title })}
        </th>
      </tr>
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
      <summary>{t('skipped', { count: other.skipped.length })}</summary>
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
