<script lang="ts">
  import { CHOICES, PLOT_COLUMNS, type Plot, type Summary } from '#shared/boards/reads/model.ts';
  import { formatList } from '#shared/text/lists.ts';
  import GroupShape from '#client/src/ui/GroupShape.svelte';
  import { t } from './messages.ts';
  import ResultTable from './ResultTable.svelte';
  import { t as plotText } from './stage/messages.ts';
  import { priceText, stageText, waitText } from './texts.ts';

  /** For each choice: the true price over time, and what each read was told. Screen readers get the table and the counts. */
  const { plot, summary }: { readonly plot: Plot; readonly summary: Summary } = $props();

  /** Distances from the top, in percent. Errors have a row of their own below the prices. */
  const Y = { highest: 13, lowest: 76, errorRow: 83, error: 91.5 };
  /** A dot's area shows how many reads coincide, up to this multiple of the usual diameter. */
  const SCALE_MAX = 1.8;
  /** The worst first. */
  const ANSWER_KINDS = ['errors', 'stale', 'lagging', 'fresh'] as const;

  /** Small dots lie on top of large ones. */
  const dots = $derived(plot.dots.toSorted((a, b) => b[4] - a[4] || b[1].localeCompare(a[1])));
  /** The reads in a dot of the usual size: one, unless a large class's dots would all be at the limit. */
  const unit = $derived(Math.max(1, (dots[0]?.[4] ?? 1) / (2 * SCALE_MAX ** 2)));
  const prices = $derived([
    ...plot.prices.map(([, price]) => price),
    ...plot.dots.flatMap(([, , , told]) => told ?? []),
  ]);
  const lowest = $derived(Math.min(...prices));
  const highest = $derived(Math.max(...prices));
  const groups = $derived(
    [...new Set(plot.dots.map(([, group]) => group))].filter((group) => group !== '').sort(),
  );
  const line = $derived(
    plot.prices
      .map(([column, price], i) =>
        i === 0 ? `M${xOf(column)} ${yOf(price)}` : `H${xOf(column)}V${yOf(price)}`,
      )
      .join(''),
  );

  /** What each group was told during the partition. */
  const groupLines = $derived(
    (plot.groups ?? []).map(({ choice, group, fresh, stale, errors, lagging = 0 }) => {
      const counts = { errors, stale: stale - lagging, lagging, fresh };
      const answers = ANSWER_KINDS.filter((kind) => counts[kind] > 0).map((kind) =>
        plotText(`plot.${kind}`, { count: counts[kind] }),
      );
      const text = plotText('plot.got', { group, answers: formatList(answers, 'commas') });
      return { choice, group, text, isHarmed: counts.stale + errors > lagging + fresh };
    }),
  );

  function xOf(column: number): number {
    return (100 * column) / PLOT_COLUMNS;
  }

  function yOf(price: number | null): number {
    if (price === null) return Y.error;
    return Y.lowest - ((Y.lowest - Y.highest) * (price - lowest)) / Math.max(1, highest - lowest);
  }
</script>

<div class="unseen">
  <ResultTable {summary} />
  {#each groupLines as { choice, text }, index (index)}
    <p>{stageText('cut', summary)}, {t(`choice.${choice}`)}: {text}</p>
  {/each}
</div>
<div class="plots tabular" aria-hidden="true">
  <div class="axis text-soft">
    {#each prices.length === 0 ? [] : new Set([highest, lowest]) as price (price)}
      <span style:top="{yOf(price)}%">{priceText(price)}</span>
    {/each}
    <span class="not-served text-fail text-strong" style:top="{Y.error}%">{plotText('plot.error')}</span>
  </div>
  {#each CHOICES as choice, index (choice)}
    {const { fresh, stale, medianMs } = $derived(summary.healthy[choice])}
    <header style:grid-column={index + 2}>
      <b>{t(`choice.${choice}`)}</b>
      {#if fresh + stale > 0}
        <p class="text-soft">
          {plotText('plot.wait', { wait: waitText(medianMs) })}
        </p>
      {/if}
    </header>
    <div class="area" style:grid-column={index + 2}>
      <div
        class="cut tint-fail text-fail text-strong"
        style:left="{xOf(plot.cut[0])}%"
        style:right="{100 - xOf(plot.cut[1])}%"
      >
        <span>{stageText('cut', summary)}</span>
      </div>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        <path class="rule" d="M0 {Y.errorRow}H100" />
        {#if line !== ''}<path d="{line}H100" />{/if}
      </svg>
      {#each dots.filter(([one]) => one === choice) as [, group, column, told, count], i (i)}
        <span
          class="dot"
          style:scale={Math.min(SCALE_MAX, Math.sqrt(Math.max(1, count / unit)))}
          style:left="{xOf(column)}%"
          style:top="{yOf(told)}%"
        >
          <GroupShape group={group === '' ? null : group} letter={false} />
        </span>
      {/each}
    </div>
    <ul style:grid-column={index + 2}>
      {#each groupLines.filter((one) => one.choice === choice) as { group, text, isHarmed } (group)}
        <li class={['h-stack gap-1', { 'text-fail': isHarmed }]}>
          <GroupShape {group} letter={false} />
          {text}
        </li>
      {/each}
    </ul>
  {/each}
  <footer class="h-stack h-wrap">
    <span class="h-stack gap-1"><i></i>{plotText('plot.truth')}</span>
    {#each groups as group (group)}
      <span class="h-stack gap-1">
        <GroupShape {group} letter={false} />{plotText('plot.read', { group })}
      </span>
    {/each}
    <span class="time text-soft">{plotText('plot.time', { seconds: plot.seconds })}</span>
  </footer>
</div>

<style>
  .plots {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto auto / minmax(2.6em, min-content) repeat(2, minmax(0, 1fr));
    gap: 0.3em 0.5em;
    line-height: 1.2;
  }
  header {
    grid-row: 1;
    text-align: center;
  }
  b {
    font-size: var(--type-l);
  }
  .axis,
  .area {
    position: relative;
    grid-row: 2;
  }
  .axis span {
    position: absolute;
    right: 0;
    font-size: var(--type-s);
    translate: 0 -50%;
  }
  /* It is the longest label, so it stays in the flow and sets the column's width. */
  .axis .not-served {
    position: relative;
    display: block;
    text-align: end;
  }
  .area {
    border-bottom: 0.08em solid var(--line-strong);
    border-left: 0.08em solid var(--line-strong);
  }
  .cut {
    position: absolute;
    inset-block: 0;
    display: flex;
    justify-content: center;
    font-size: var(--type-s);
    white-space: nowrap;
  }
  .area > svg {
    position: absolute;
    width: 100%;
    height: 100%;
  }
  path {
    fill: none;
    stroke: var(--ink);
    stroke-width: 0.14em;
    vector-effect: non-scaling-stroke;
  }
  .rule {
    stroke: var(--line-strong);
    stroke-width: 0.05em;
    stroke-dasharray: 0.25em;
  }
  .dot {
    position: absolute;
    display: grid;
    translate: -50% -50%;
  }
  ul {
    grid-row: 3;
    font-weight: 700;
  }
  .dot :global(svg),
  :is(ul, footer) :global(svg) {
    flex: none;
    width: 0.85em;
    height: 0.85em;
  }
  footer {
    grid-area: 4 / 2 / auto / -1;
    gap: 0 1em;
    font-size: var(--type-s);
  }
  i {
    width: 1.2em;
    border-top: 0.16em solid var(--ink);
  }
  .time {
    margin-inline-start: auto;
  }
</style>
