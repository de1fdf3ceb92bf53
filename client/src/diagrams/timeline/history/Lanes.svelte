<script lang="ts">
  import { shownText } from '#shared/scene/contents.ts';
  import type { Timeline } from '#shared/scene/timeline/model.ts';
  import NoteLine from '../../stage/parts/NoteLine.svelte';
  import FaultLabel from '../FaultLabel.svelte';
  import FaultLine from '../FaultLine.svelte';
  import LaneName from '../LaneName.svelte';
  import { measureTexts, type Box, type Size } from '../measure.ts';
  import { t } from '../messages.ts';
  import Outcome from '../Outcome.svelte';
  import Remarks from '../Remarks.svelte';
  import RequestLabel from '../RequestLabel.svelte';
  import CopyStrip from './CopyStrip.svelte';
  import { layOut, textKey, type Layout } from './layout.ts';
  import Legend from './Legend.svelte';
  import OrderArrow from './OrderArrow.svelte';
  import { layOutToScale } from './scaled-layout.ts';
  import { valueColours } from './single-copy.ts';
  import Tick from './Tick.svelte';
  import { axisLabel, hasLoad, isAboutDurations } from './time-scale.ts';

  /** A history for a wide box: a lane for each node, with a bar for each request. `box` is in em. */
  const { timeline, box }: { readonly timeline: Timeline; readonly box: Size } = $props();

  let panel = $state<HTMLElement>();
  let element = $state<HTMLElement>();
  let layout = $state.raw<Layout | null>(null);

  const isToScale = $derived(isAboutDurations(timeline));
  const held = $derived((timeline.copy ?? []).flatMap(({ value }) => value ?? []));

  $effect(() => {
    void box;
    if (panel === undefined || element === undefined) return;
    const em = parseFloat(getComputedStyle(panel).fontSize);
    const size = { width: element.clientWidth / em, height: Math.max(1, element.clientHeight / em) };
    element.toggleAttribute('data-measuring', true);
    layout = fittedLayout(element, size);
    element.toggleAttribute('data-measuring', false);
  });

  /** Before its text shrinks, a history that is too long puts each outcome under its request. */
  function fittedLayout(lanes: HTMLElement, size: Size): Layout {
    const arrange = (isStacked: boolean): Layout => {
      // Set directly, because it must apply before the texts are measured.
      lanes.toggleAttribute('data-stacked', isStacked);
      return (isToScale ? layOutToScale : layOut)(timeline, measureTexts(lanes), size);
    };
    const plain = arrange(false);
    if (plain.scale >= 1) return plain;
    const stacked = arrange(true);
    return stacked.scale > plain.scale ? stacked : arrange(false);
  }

  const styleOf = (place: Box | undefined): string =>
    place === undefined
      ? ''
      : `left:${place.x}em;top:${place.y}em;width:${place.width}em;height:${place.height}em`;
  const place = (key: string): string => styleOf(layout?.texts.get(key));
</script>

<div class="panel" bind:this={panel}>
  <div class="lanes" bind:this={element} style:font-size="{layout?.scale ?? 1}em">
    {#each layout?.shapes ?? [] as shape, i (i)}
      <div class={shape.kind} style={styleOf(shape)}>
        {#if shape.kind === 'tick' || shape.kind === 'failed-tick'}
          <Tick isOk={shape.kind === 'tick'} />
        {:else if shape.kind === 'order-down' || shape.kind === 'order-up'}
          <OrderArrow />
        {/if}
      </div>
    {/each}
    {#each timeline.lanes as { id, label, note } (id)}
      {const key = $derived(textKey('name', id))}
      <div style={place(key)}>
        <div class={['name', { beside: hasLoad(timeline) }]} data-text={key}><LaneName {label} {note} /></div>
      </div>
    {/each}
    {#each layout?.faults ?? [] as fault, i (i)}
      {const band = $derived(timeline.bands[fault.band])}
      {#if band !== undefined}
        <div style={styleOf(fault)}><FaultLine {band} /></div>
      {/if}
    {/each}
    {#each timeline.bands as band, i (i)}
      {const key = $derived(textKey('band', i))}
      <div style={place(key)}>
        <div data-text={key}><FaultLabel {band} /></div>
      </div>
    {/each}
    {#each timeline.bars as bar (bar.id)}
      {const [inside, remarks] = $derived([textKey('bar', bar.id), textKey('remarks', bar.id)])}
      {const look = $derived(['bar', bar.mark, { anomalous: bar.anomaly !== null }])}
      {#if isToScale}<div class={[look, 'thin']} style={styleOf(layout?.bars.get(inside))}></div>{/if}
      <div class={isToScale ? 'flag' : look} style={place(inside)}>
        <div class={['inside', { ends: bar.until !== null && bar.got.length === 0 }]} data-text={inside}>
          <RequestLabel {bar} />
          <span class="result">
            <Outcome {bar} />{#if isToScale}<Remarks {bar} />{/if}
          </span>
        </div>
      </div>
      {#if !isToScale}
        <div style={place(remarks)}>
          <div class="remarks" data-text={remarks}><Remarks {bar} /></div>
        </div>
      {/if}
    {/each}
    {#if timeline.copy !== null}
      <div style={place('copy')}><div class="name" data-text="copy">{t('copy')}</div></div>
      {#each held as value, i (i)}
        <div class="sample"><b data-text={textKey('copy', i)} data-value={shownText(value)}></b></div>
      {/each}
      {#if layout?.strip != null}
        {const { stretches, crosses } = $derived(layout.strip)}
        <div style={styleOf(layout.strip)}>
          <CopyStrip {stretches} {crosses} colours={valueColours(timeline)} />
        </div>
      {/if}
    {/if}
    {#each layout?.times ?? [] as { x, y, text } (text)}
      <div class="moment text-faint" style="left:{x}em;top:{y}em">{text}</div>
    {/each}
    {#if isToScale}
      <div style={place('axis')}>
        <span class="text-soft" data-text="axis">{axisLabel(timeline)}</span>
      </div>
    {/if}
  </div>
  <div class="footer">
    {#each timeline.summary as note, i (i)}<NoteLine {note} />{/each}
    <Legend {timeline} />
    {#if !isToScale}<span class="time">{axisLabel(timeline)}</span>{/if}
  </div>
</div>

<style>
  .panel {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    padding: 0.25em 0.5em 0.3em;
    border-radius: 0.8em;
    background: var(--sunken);
  }
  .lanes {
    position: relative;
    isolation: isolate;
  }
  .lanes > div {
    position: absolute;
    display: flex;
    align-items: center;
  }
  [data-text],
  .result {
    display: flex;
    flex: none;
    gap: 0 0.35em;
    align-items: center;
    width: max-content;
  }
  .result {
    flex-wrap: wrap;
  }
  .name {
    display: block;
    font-weight: 700;
  }
  .lanes > .bar {
    border-width: 0.125em;
    animation: appear var(--move) ease-out;
  }
  /* Its request has not ended. */
  .lanes > div.bar.open {
    border-style: solid;
    border-right: 0;
    border-radius: 0.35em 0 0 0.35em;
    background: linear-gradient(to left, var(--sunken), var(--surface) 4em);
  }
  .lanes > .bar.anomalous {
    border-color: var(--fail);
  }
  .lanes > div.bar.thin {
    border-radius: 0.15em;
    background: var(--tone, var(--line-strong));
  }
  .lanes > div.bar.thin.anomalous {
    background: var(--fail);
  }
  .lanes > div.bar.thin:is(.planned, .info) {
    background: var(--surface);
  }
  .lanes > div.bar.thin.open {
    border: 0;
    background: linear-gradient(to left, var(--sunken), var(--line-strong) 4em);
  }
  .pole {
    border-left: 0.08em solid var(--ink-soft);
  }
  .flag .inside {
    min-height: 0;
    margin: 0;
    padding: 0.1em 0.35em;
  }
  .flag .inside > :global(*) {
    background: var(--sunken);
  }
  .lanes:not(:global([data-stacked])) .flag .result {
    max-width: 26em;
  }
  /* An outcome stands where it arrived: at the end of its bar. */
  .lanes:not(:global([data-measuring])) .ends {
    flex: 1 0 auto;
    justify-content: space-between;
  }
  .beside {
    display: flex;
  }
  .inside {
    min-height: 2em;
    margin: -0.125em;
    padding: 0.3em 0.5em;
  }
  .lanes:global([data-stacked]) :is(.inside, .remarks) {
    flex-direction: column;
    align-items: start;
  }
  .inside > :global(*) {
    max-width: 16em;
  }
  .inside :global(.chip) {
    max-width: 12em;
  }
  .inside :global(.list) {
    max-width: 16em;
  }
  .lanes:global([data-stacked]) .inside :global(.outcome) {
    max-width: 11em;
    text-wrap: balance;
  }
  .lanes:global([data-stacked]) .inside > :global(*) {
    max-width: 13em;
  }
  .remarks {
    background: var(--sunken);
  }
  /* Measures a value of the strip, whose own width depends on the layout. */
  .sample {
    visibility: hidden;
  }
  .sample b::before {
    max-width: 12em;
    content: attr(data-value);
    overflow-wrap: anywhere;
  }
  .lane {
    border-top: 0.08em solid var(--cable);
  }
  .effect,
  .impossible,
  .now {
    border-left: 0.1em dotted var(--mark, var(--ink-soft));
  }
  .impossible {
    --mark: var(--fail);
  }
  .effect::before,
  .impossible::before {
    position: absolute;
    top: -0.35em;
    left: -0.375em;
    z-index: 1;
    width: 0.65em;
    height: 0.65em;
    border-radius: 50%;
    background: var(--mark, var(--ink));
    content: '';
  }
  .order-up {
    scale: 1 -1;
  }
  .moment {
    padding-left: 0.2em;
    border-left: 0.08em solid var(--line-strong);
    white-space: nowrap;
  }
  .footer {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1em;
    padding-top: 0.2em;
    color: var(--ink-soft);
  }
  .time {
    margin-left: auto;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
