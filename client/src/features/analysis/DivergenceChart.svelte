<script lang="ts">
  import { totalDuration, type Interval, type Scorecard } from '#shared/checker/scorecard.ts';
  import { t } from './messages.ts';
  import { durationText, timeText, timesText } from './analysis-text.ts';

  /** Keys on which replicas differ, over time, with the times of split brain and of no quorum as bands behind. */
  type Props = { readonly scorecard: Scorecard; readonly end: number };
  let { scorecard, end }: Props = $props();

  const WIDTH = 400;
  const HEIGHT = 84;
  const TABLE_MAX = 60;
  const most = $derived(Math.max(1, ...scorecard.divergence.map(({ keys }) => keys)));
  const x = $derived((at: number): number => (end === 0 ? 0 : (at / end) * WIDTH));
  const y = $derived((keys: number): number => HEIGHT - 2 - (keys / most) * (HEIGHT - 18));
  const line = $derived.by(() => {
    const steps = scorecard.divergence.map(({ at, keys }, index) =>
      index === 0 ? `M${x(at)} ${y(keys)}` : `H${x(at)}V${y(keys)}`,
    );
    return `${steps.join('')}H${WIDTH}`;
  });
</script>

{#snippet bands(intervals: readonly Interval[], kind: string, title: string)}
  {#each intervals as { from, until } (from)}
    <rect class={kind} x={x(from)} y="0" width={Math.max(1, x(until) - x(from))} height={HEIGHT}>
      <title>{title}: {timeText(from)} – {timeText(until)}</title>
    </rect>
  {/each}
{/snippet}

<figure class="text-xs">
  <figcaption class="text-strong">{t('timeChart')}</figcaption>
  <svg viewBox="0 0 {WIDTH} {HEIGHT + 14}" role="img" aria-label={t('timeChart')}>
    {@render bands(scorecard.withoutQuorum, 'without', t('withoutQuorum'))}
    {@render bands(scorecard.splitBrain, 'split', t('splitBrain'))}
    <path d={line} />
    <text x="2" y="11">{most}</text>
    <text x="0" y={HEIGHT + 12}>{timeText(0)}</text>
    <text class="end" x={WIDTH} y={HEIGHT + 12}>{timeText(end)}</text>
  </svg>
  <dl>
    <div class="split">
      <dt class="text-soft">{t('splitBrain')}</dt>
      <dd>{timesText(totalDuration(scorecard.splitBrain), scorecard.splitBrain.length)}</dd>
    </div>
    <div class="without">
      <dt class="text-soft">{t('withoutQuorum')}</dt>
      <dd>{timesText(totalDuration(scorecard.withoutQuorum), scorecard.withoutQuorum.length)}</dd>
    </div>
    <div>
      <dt class="text-soft">{t('longestDivergence')}</dt>
      <dd>{durationText(scorecard.longestDivergence)}</dd>
    </div>
    <div>
      <dt class="text-soft">{t('conflicts')}</dt>
      <dd>
        {t('conflictsText', { opened: scorecard.conflicts.opened, merged: scorecard.conflicts.merged })}
      </dd>
    </div>
  </dl>
  <details>
    <summary>{t('timeTable')}</summary>
    <table>
      <thead>
        <tr>
          <th scope="col">{t('at')}</th>
          <th scope="col">{t('keys')}</th>
        </tr>
      </thead>
      <tbody>
        {#each scorecard.divergence.slice(0, TABLE_MAX) as { at, keys } (at)}
          <tr>
            <td>{timeText(at)}</td>
            <td>{keys}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </details>
</figure>

<style>
  svg {
    width: 100%;
    height: auto;
    border-bottom: 1px solid var(--line);
  }
  path {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.6;
  }
  text {
    font-size: 10px;
    fill: var(--ink-soft);
  }
  .end {
    text-anchor: end;
  }
  rect.without {
    fill: var(--info-tint);
    stroke: var(--info);
    stroke-dasharray: 3 3;
  }
  rect.split {
    fill: var(--fail-tint);
    stroke: var(--fail);
  }
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr));
    gap: var(--space-1) var(--space-3);
    margin: var(--space-2) 0;
  }
  dl div {
    padding-left: var(--space-2);
    border-left: 5px solid var(--line-strong);
  }
  div.split {
    border-color: var(--fail);
  }
  div.without {
    border-left-style: dashed;
    border-color: var(--info);
  }
  dd {
    font-weight: 700;
  }
  th,
  td {
    padding-right: var(--space-4);
    text-align: left;
  }
</style>
