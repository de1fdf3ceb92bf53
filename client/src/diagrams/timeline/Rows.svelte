<script lang="ts">
  import { isNetworkBand, type Band, type Bar, type Timeline } from '#shared/scene/timeline/model.ts';
  import { widthOf } from '#shared/text/width.ts';
  import NoteLine from '../stage/parts/NoteLine.svelte';
  import ValueChip from '../stage/parts/ValueChip.svelte';
  import { bandLabel, timeLabel } from './labels.ts';
  import { t } from './messages.ts';
  import { Moments, sidesOf } from './moments.ts';
  import Outcome from './Outcome.svelte';

  /** A timeline for a narrow box. Time runs down, with a thin column per lane and a line of text per event. */
  type Props = {
    readonly timeline: Timeline;
    readonly onseek?: ((at: number) => void) | null;
    readonly isFilled: boolean;
  };
  const { timeline, onseek = null, isFilled }: Props = $props();

  const { lanes, bars, bands, copy } = $derived(timeline);
  /** The letters that fit across all lanes. */
  const nameRoom = $derived(Math.max(2 * lanes.length, isFilled ? 16 : 0));
  const moments = $derived(new Moments(timeline));
  const lines = $derived(
    [
      ...bands.flatMap((band) => {
        const { from, until } = moments.span(band);
        const start = { item: band, moment: from, at: band.from, isEnd: false };
        return band.until === null
          ? [start]
          : [start, { item: band, moment: until, at: band.until, isEnd: true }];
      }),
      ...bars.map((bar) => ({ item: bar, moment: moments.span(bar).from, at: bar.from, isEnd: false })),
    ].sort((a, b) => a.moment - b.moment),
  );
  /** Each moment has a thin row, followed by a row for each of its lines. */
  const rowOf = (moment: number): number => 2 + moment + lines.filter((line) => line.moment < moment).length;
  const rowsOf = ({ from, until }: { from: number; until: number }): string =>
    `${rowOf(from)} / ${rowOf(until)}`;
  const columnOf = (id: string): number => 1 + lanes.findIndex((lane) => lane.id === id);
  const nameOf = (item: Bar | Band): string =>
    lanes[columnOf('sides' in item ? (item.sides[0]?.[0] ?? '') : item.lane) - 1]?.label ?? '';
  const changes = $derived((copy ?? []).filter(({ value }) => value !== null));
  const end = $derived(rowOf(moments.last));
</script>

<div class="rows" style:--lanes={lanes.length} style:--lane-width={isFilled ? '5em' : '1.5em'}>
  {#each bands.filter(isNetworkBand) as band, i (i)}
    {@const sides = sidesOf(band, timeline)}
    {#each sides as side, lane (lane)}
      {#if side !== -1}
        <div
          class={['band', band.kind, { divided: (sides[lane - 1] ?? -1) !== -1 && sides[lane - 1] !== side }]}
          style:grid-row={rowsOf(moments.span(band))}
          style:grid-column={lane + 1}
        ></div>
      {/if}
    {/each}
  {/each}
  {#each lanes as { id, label, ticks }, i (id)}
    <div
      class="name"
      class:long={widthOf(label) * lanes.length > nameRoom}
      style:grid-column={i + 1}
      aria-hidden="true"
    >
      {label}
    </div>
    <div class="lane" style:grid-row="2 / {end}" style:grid-column={i + 1}></div>
    {#each ticks as { at, isOk } (at)}
      <div
        class="tick"
        class:failed={!isOk}
        style:grid-row={rowOf(moments.tick(at))}
        style:grid-column={i + 1}
      ></div>
    {/each}
  {/each}
  {#each bands.filter((band) => !isNetworkBand(band)) as band, i (i)}
    <div
      class={['span', band.kind, { planned: band.isPlanned }]}
      style:grid-row={rowsOf(moments.span(band))}
      style:grid-column={columnOf(band.sides[0]?.[0] ?? '')}
    ></div>
  {/each}
  {#each bars as bar (bar.id)}
    {@const step = copy?.find((one) => one.bar === bar.id && one.isExplained)}
    <div
      class={['bar', bar.mark]}
      style:grid-row={rowsOf(moments.span(bar))}
      style:grid-column={columnOf(bar.lane)}
    ></div>
    {#if step !== undefined}
      <div
        class="effect"
        style:grid-row={rowOf(moments.step(step))}
        style:grid-column={columnOf(bar.lane)}
      ></div>
    {/if}
  {/each}
  <div class="line time" style:grid-row="1" aria-hidden="true">{t('timeDown')}</div>
  {#each lines as { item, moment, at, isEnd }, i (i)}
    {#snippet text()}
      <span class="time">{timeLabel(timeline, at)}</span>
      {#if 'sides' in item}
        <b class={['fault', item.kind]}>
          {isNetworkBand(item) ? '' : nameOf(item)}
          {isEnd ? t(`end.${item.kind}`) : bandLabel(item)}
        </b>
      {:else}
        <span><b>{nameOf(item)}</b> {item.label}</span>
        <Outcome bar={item} part="core" />
        <Outcome bar={item} part="details" />
      {/if}
    {/snippet}
    {#if onseek === null || 'sides' in item}
      <div class="line" style:grid-row={3 + moment + i}>{@render text()}</div>
    {:else}
      <button class="line" style:grid-row={3 + moment + i} onclick={() => onseek(item.until ?? item.from)}>
        {@render text()}
      </button>
    {/if}
  {/each}
  <div class="notes" style:grid-row={end}>
    {#if changes.length > 0}
      <div class="line">
        <b>{t('copy')}</b>
        {#each changes as { value }, i (i)}
          {#if i > 0}→{/if}
          {#if value !== null}<ValueChip {value} />{/if}
        {/each}
      </div>
    {/if}
    {#each lanes as { id, label, note } (id)}
      {#if note !== null}<div class="line"><b>{label}</b> <NoteLine {note} /></div>{/if}
    {/each}
    {#each timeline.summary as note, i (i)}<NoteLine {note} />{/each}
  </div>
</div>

<style>
  .rows {
    display: grid;
    grid-template-columns: repeat(var(--lanes), min(var(--lane-width), 45% / var(--lanes))) minmax(0, 1fr);
    grid-template-rows: max-content;
    grid-auto-rows: minmax(0.2em, auto);
  }
  .name {
    grid-row: 1;
    place-self: end center;
    font-weight: 700;
  }
  .long {
    writing-mode: vertical-rl;
    white-space: nowrap;
  }
  .lane {
    justify-self: center;
    border-left: 0.1em solid var(--line);
  }
  .band {
    background: var(--tint);
  }
  .divided {
    border-left: 0.12em dashed var(--edge);
  }
  .bar,
  .span {
    justify-self: center;
    width: 60%;
  }
  .span.lease {
    justify-self: end;
    width: 0.25em;
    background: var(--edge);
  }
  .effect {
    justify-self: center;
    width: 0.5em;
    height: 0.5em;
    margin-block: -0.4em 0.1em;
    border-radius: 50%;
    background: var(--ink);
  }
  .tick {
    justify-self: center;
    width: 0.3em;
    height: 0.2em;
    margin-bottom: 0.1em;
    background: var(--ok);
  }
  .failed {
    width: 1.1em;
    background: var(--fail);
  }
  .line,
  .notes {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1em 0.3em;
    align-items: center;
  }
  .line {
    grid-column: -2;
    padding: 0 0 0 0.4em;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    text-align: left;
    overflow-wrap: anywhere;
  }
  button.line {
    min-height: 2rem;
  }
  button.line:hover {
    background: var(--accent-tint);
  }
  .notes {
    grid-column: 1 / -1;
    justify-content: center;
  }
  .fault {
    color: var(--edge);
  }
  .time {
    color: var(--ink-faint);
  }
</style>
