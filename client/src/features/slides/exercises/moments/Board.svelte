<script lang="ts">
  import { valueText } from '#shared/describe/values.ts';
  import { shownText } from '#shared/scene/contents.ts';
  import type { PuzzleRequest } from '#shared/teaching/exercises/moments.ts';
  import { latestWrite, type Placement } from '#shared/teaching/exercises/placement.ts';
  import { coloursOf } from '../../../../diagrams/stage/parts/value-colours.ts';
  import { t as timelineText } from '../../../../diagrams/timeline/messages.ts';
  import OutcomeMark from '../../../../ui/OutcomeMark.svelte';
  import Sentence from '../../../../ui/Sentence.svelte';
  import { t } from './messages.ts';

  /** A timeline with a slider for each request, above the single copy that follows from them. */
  type Props = {
    readonly requests: readonly PuzzleRequest[];
    readonly placement: Placement;
    /** Without it the moments are fixed, and wrong reads are marked. */
    readonly onmove?: (index: number, slot: number) => void;
  };
  const { requests, placement, onmove }: Props = $props();

  type RowEvent = PointerEvent & { readonly currentTarget: HTMLElement };
  const SLACK_PX = 3;

  const slots = $derived(Math.max(...requests.map(({ until }) => until)) + 1);
  const colours = $derived(coloursOf(requests.map(({ shown }) => shown.text)));
  const writes = $derived(
    requests
      .flatMap(({ isWrite, shown }, i) => (isWrite ? { shown, at: (placement[i] ?? 0) + 0.5 } : []))
      .sort((a, b) => a.at - b.at),
  );
  const percent = (length: number): string => `${(100 * length) / slots}%`;

  /** Where the pointer came down, until it has moved sideways: a finger may only want to scroll. */
  let origin: { x: number; y: number } | null = null;

  /** The whole row takes the pointer, because a short bar is too small a target. */
  function grab({ currentTarget, pointerId, clientX, clientY }: RowEvent): void {
    origin = { x: clientX, y: clientY };
    currentTarget.setPointerCapture(pointerId);
  }

  function drag(event: RowEvent, index: number): void {
    if (
      origin !== null &&
      Math.abs(event.clientX - origin.x) <= Math.abs(event.clientY - origin.y) + SLACK_PX
    )
      return;
    origin = null;
    place(event, index);
  }

  function place({ currentTarget: row, pointerId, clientX }: RowEvent, index: number): void {
    if (!row.hasPointerCapture(pointerId) || row.querySelector('input:enabled') === null) return;
    const { left, width } = row.getBoundingClientRect();
    const slot = Math.floor(((clientX - left) / width) * slots);
    // Jumping over a taken slot would make the dot flicker under a pointer that rests there.
    if (origin !== null || !placement.includes(slot)) onmove?.(index, slot);
  }

  function step(slider: HTMLInputElement, index: number): void {
    onmove?.(index, slider.valueAsNumber);
    // The slot may have been taken.
    slider.value = String(placement[index]);
  }
</script>

<div class="board">
  {#each requests as request, i (request.id)}
    {@const { from, until, isWrite, shown, value } = request}
    {@const slot = placement[i] ?? from}
    {@const held = latestWrite(requests, placement, slot)}
    {@const heldText = held ? shownText(held.shown) : valueText(null)}
    {@const action = { client: request.client, isWrite, value: shownText(shown) }}
    <div
      class={['row', { movable: onmove !== undefined }]}
      role="presentation"
      style:--value={colours.get(shown.text)}
      onpointerdown={grab}
      onpointermove={(event) => drag(event, i)}
      onpointerup={(event) => place(event, i)}
    >
      <p>
        <span class="indent" style:width={percent(from)}></span>
        <span class="label truncate" dir="auto">
          <Sentence parts={t.parts('action', action)} />
          {#if onmove === undefined && (held?.value ?? null) !== value}
            <strong><OutcomeMark outcome="fail" size="1em" />{t('mismatch', { held: heldText })}</strong>
          {/if}
        </span>
      </p>
      <input
        class="unseen"
        type="range"
        min={from}
        max={until}
        value={slot}
        disabled={onmove === undefined}
        aria-label={t('action', action)}
        aria-valuetext={t('position', { slot, from, until, held: heldText })}
        oninput={({ currentTarget }) => step(currentTarget, i)}
      />
      <div class="bar" style:left={percent(from)} style:width={percent(until - from + 1)}></div>
      <div class="drop" style:left={percent(slot + 0.5)} style:--rows={requests.length - i - 1}></div>
      <div class={['dot', { write: isWrite }]} style:left={percent(slot + 0.5)}></div>
    </div>
  {/each}
  <div class="copy" aria-hidden="true">
    {#each writes as { shown, at }, i (i)}
      <b
        style:left={percent(at)}
        style:width={percent((writes[i + 1]?.at ?? slots) - at)}
        style:--value={colours.get(shown.text)}>{shownText(shown)}</b
      >
    {/each}
  </div>
  <p class="axis" aria-hidden="true"><b>{timelineText('copy')}</b>{timelineText('time')}</p>
</div>

<style>
  .board {
    --row: 3em;
    padding: 0.3em 0.8em;
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
    font-size: var(--text-s);
    line-height: 1.25;
    isolation: isolate;
    -webkit-user-select: none;
    user-select: none;
  }
  .row {
    position: relative;
    height: var(--row);
  }
  .movable {
    cursor: ew-resize;
    touch-action: pan-y pinch-zoom;
  }
  .row > div {
    position: absolute;
    pointer-events: none;
  }
  p {
    display: flex;
  }
  .label {
    z-index: 2;
    flex: none;
    max-width: 100%;
    background: var(--surface);
  }
  strong {
    display: inline-flex;
    gap: 0.2em;
    align-items: center;
    color: var(--fail);
    vertical-align: bottom;
  }
  .bar {
    top: 1.3em;
    height: 1.5em;
    border: 2px solid var(--value);
    border-radius: 0.35em;
    background: var(--sunken);
  }
  input:focus-visible + .bar {
    outline: 3px solid var(--focus);
    outline-offset: 1px;
  }
  .dot {
    top: 1.5em;
    z-index: 2;
    width: 1.1em;
    height: 1.1em;
    border: 0.2em solid var(--ink);
    border-radius: 50%;
    background: var(--surface);
    translate: -50%;
  }
  .write {
    background: var(--ink);
  }
  .drop {
    top: 2em;
    z-index: 1;
    height: calc(var(--rows) * var(--row) + 1.3em);
    border-left: 2px dotted var(--line-strong);
    translate: -50%;
  }
  .copy {
    position: relative;
    height: 1.6em;
    margin-block: 0.3em 0.1em;
    background: var(--sunken);
  }
  .copy b {
    position: absolute;
    overflow: hidden;
    border-left: 2px solid var(--ink);
    background: var(--line);
    line-height: 1.6;
    text-align: center;
    /* Dragging can make a stretch as short as one slot. */
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  @media (max-width: 22rem) {
    .copy b {
      font-size: 0.85em;
      line-height: calc(1.6 / 0.85);
    }
  }
  .axis {
    justify-content: space-between;
    color: var(--ink-soft);
  }
  @supports (color: color-mix(in srgb, red, red)) {
    .bar {
      background: color-mix(in srgb, var(--value) 12%, var(--surface));
    }
    .copy b {
      background: color-mix(in srgb, var(--value) 35%, var(--surface));
    }
  }
</style>
