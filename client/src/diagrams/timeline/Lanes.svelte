<script lang="ts">
  import type { Timeline } from '#shared/scene/timeline/model.ts';
  import NoteLine from '../stage/parts/NoteLine.svelte';
  import SceneIcon from '../stage/parts/SceneIcon.svelte';
  import ValueChip from '../stage/parts/ValueChip.svelte';
  import { namedColour } from '../stage/parts/value-colours.ts';
  import BreakMark from './BreakMark.svelte';
  import LaneName from './LaneName.svelte';
  import { bandLabel } from './labels.ts';
  import { layOut, textKey, type Box, type Layout, type Size } from './layout.ts';
  import { measureTexts } from './measure.ts';
  import Outcome from './Outcome.svelte';
  import { t } from './messages.ts';

  /** A timeline with time running to the right. `box` is in em. */
  type Props = {
    readonly timeline: Timeline;
    readonly box: Size;
    /** Reports the size of its text, relative to the surrounding text. */
    readonly onscale?: (scale: number) => void;
  };
  const { timeline, box, onscale }: Props = $props();

  let element = $state<HTMLElement>();
  let layout = $state.raw<Layout | null>(null);

  $effect(() => {
    if (element !== undefined) layout = layOut(timeline, measureTexts(element), box);
  });

  $effect(() => {
    if (layout !== null) onscale?.(layout.scale);
  });

  const styleOf = ({ x, y, width, height }: Box): string =>
    `left:${x}em;top:${y}em;width:${width}em;height:${height}em`;
  function place(key: string): string {
    const found = layout?.texts.get(key);
    return found === undefined ? '' : styleOf(found);
  }
</script>

<div class="lanes" bind:this={element} style:font-size="{layout?.scale ?? 1}em">
  {#each layout?.shapes ?? [] as shape, i (i)}
    <div class={shape.kind} style={styleOf(shape)}>
      {#if shape.kind === 'tick failed' || shape.kind === 'effect impossible'}<SceneIcon
          name="refused"
        />{:else if shape.kind === 'break'}<BreakMark />{/if}
    </div>
  {/each}
  {#each timeline.lanes as { id, label, note } (id)}
    {@const key = textKey('name', id)}
    <div style={place(key)}>
      <div class="name" data-text={key}>
        <LaneName {label} {note} />
      </div>
    </div>
  {/each}
  {#each timeline.bands as band, i (i)}
    {@const key = textKey('band', i)}
    <div class={['span', band.kind, { planned: band.isPlanned }]} style={place(key)}>
      <div class="inside" data-text={key}>
        {bandLabel(band)}
      </div>
    </div>
  {/each}
  {#each timeline.bars as bar (bar.id)}
    {@const [label, core, details] = [
      textKey('label', bar.id),
      textKey('core', bar.id),
      textKey('details', bar.id),
    ]}
    <div style={place(label)}><div class="label text-strong" data-text={label}>{bar.label}</div></div>
    <div class={['bar', bar.mark]} style={place(core)}>
      <div class="inside" data-text={core}><Outcome {bar} part="core" /></div>
    </div>
    <div style={place(details)}><div data-text={details}><Outcome {bar} part="details" /></div></div>
  {/each}
  {#if timeline.copy !== null}
    <div style={place('copy')}><div class="name" data-text="copy">{t('copy')}</div></div>
    {#each timeline.copy as { value }, i (i)}
      {@const key = textKey('copy', i)}
      {#if value !== null}
        <div class="held" style={place(key)} style:--value={namedColour(value.text)}>
          <div data-text={key}><ValueChip {value} /></div>
        </div>
      {/if}
    {/each}
  {/if}
  <div class="time text-faint" style={place('axis')}>
    <div data-text="axis">{timeline.hasTimestamps ? t('trueTime') : t('time')}</div>
  </div>
  {#each layout?.axis ?? [] as { x, y, text } (text)}
    <div class="time moment text-faint" style="left:{x}em;top:{y}em">{text}</div>
  {/each}
  <div style={place('summary')}>
    <div class="summary" data-text="summary">
      {#each timeline.summary as note, i (i)}<NoteLine {note} />{/each}
    </div>
  </div>
</div>

<style>
  .lanes {
    position: relative;
    height: 100%;
    white-space: nowrap;
  }
  .lanes > div {
    position: absolute;
    display: flex;
    align-items: center;
  }
  [data-text] {
    display: flex;
    flex: none;
    gap: 0.3em;
    align-items: center;
  }
  .name {
    display: block;
    font-weight: 700;
  }
  .summary {
    gap: 1em;
  }
  .inside {
    padding: 0 0.4em;
  }
  .lane {
    border-top: 0.1em solid var(--line);
  }
  .axis {
    border-top: 0.05em solid var(--line-strong);
  }
  .band {
    background: var(--tint);
  }
  .divided {
    border-top: 0.12em dashed var(--edge);
  }
  .edge {
    border-left: 0.08em solid var(--edge);
  }
  .span {
    color: var(--edge);
    font-weight: 700;
  }
  .span.partition,
  .span.slow {
    background: var(--tint);
    box-shadow:
      0 0.2em var(--tint),
      inset 0.08em 0 var(--edge);
  }
  .bar {
    justify-content: center;
    animation: appear var(--move) ease-out;
  }
  /* Its request has not ended. */
  .lanes > .bar.open {
    border-right: 0;
    border-top-right-radius: 0;
    border-bottom-right-radius: 0;
  }
  .tick {
    color: var(--fail);
  }
  .tick:not(.failed)::before {
    width: 0.2em;
    height: 100%;
    border-radius: 0.1em;
    background: var(--ok);
    content: '';
  }
  .tick :global(svg) {
    width: 100%;
    height: 100%;
    margin: 0;
  }
  .effect,
  .now {
    border-left: 0.1em dotted var(--line-strong);
  }
  .effect::before,
  .effect :global(svg) {
    position: absolute;
    z-index: 1;
    border-radius: 50%;
    background: var(--ink);
    translate: calc(-50% - 0.05em) -50%;
  }
  .effect:not(.impossible)::before {
    top: 0;
    width: 0.65em;
    height: 0.65em;
    content: '';
  }
  .effect :global(svg) {
    top: calc(100% - 0.2em);
    width: 1.1em;
    height: 1.1em;
    padding: 0.2em;
    color: var(--on-ink);
  }
  .held {
    justify-content: center;
    border-left: 0.1em solid var(--ink);
    background: var(--line);
  }
  .moment {
    padding-left: 0.2em;
    border-left: 0.08em solid var(--line-strong);
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
  @supports (color: color-mix(in srgb, red, red)) {
    .held {
      background: color-mix(in srgb, var(--value, var(--line-strong)) 30%, var(--surface));
    }
  }
</style>
