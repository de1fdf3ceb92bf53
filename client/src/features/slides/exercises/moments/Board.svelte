<script lang="ts">
  import { valueText } from '#shared/describe/values.ts';
  import { shownText } from '#shared/scene/contents.ts';
  import type { PuzzleRequest } from '#shared/teaching/exercises/moments.ts';
  import { latestWrite, type Placement } from '#shared/teaching/exercises/placement.ts';
  import { coloursOf } from '#client/src/diagrams/stage/parts/value-colours.ts';
  import CopyStrip from '#client/src/diagrams/timeline/history/CopyStrip.svelte';
  import { t as timelineText } from '#client/src/diagrams/timeline/messages.ts';
  import HistoryLine from '#client/src/diagrams/timeline/upright/HistoryLine.svelte';
  import RequestBar from '#client/src/diagrams/timeline/upright/RequestBar.svelte';
  import OutcomeMark from '#client/src/ui/OutcomeMark.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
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
  const dots = $derived(requests.map(({ from }, i) => ({ at: ((placement[i] ?? from) + 0.5) / slots })));
  const stretches = $derived(
    requests
      .flatMap(({ isWrite, shown }, i) => (isWrite ? { value: shown, from: dots[i]?.at ?? 0 } : []))
      .sort((a, b) => a.from - b.from)
      .map((write, i, writes) => ({ ...write, until: writes[i + 1]?.from ?? 1 })),
  );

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
    {const { from, until, isWrite, shown, value } = $derived(request)}
    {const slot = $derived(placement[i] ?? from)}
    {const held = $derived(latestWrite(requests, placement, slot))}
    {const heldText = $derived(held ? shownText(held.shown) : valueText(null))}
    {const action = $derived({ client: request.client, isWrite, value: shownText(shown) })}
    <div
      class={['row', { movable: onmove !== undefined }]}
      role="presentation"
      onpointerdown={grab}
      onpointermove={(event) => drag(event, i)}
      onpointerup={(event) => place(event, i)}
    >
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
      <HistoryLine indent={from / slots} drops={dots.slice(0, i)}>
        {#snippet label()}
          <span>
            {#each t.parts('action', action) as { text, isBold }, j (j)}
              {#if isBold}
                <b><LessonText {text} inline /></b>
              {:else}
                <LessonText {text} inline />
              {/if}
            {/each}
          </span>
          {#if onmove === undefined && (held?.value ?? null) !== value}
            <strong>
              <OutcomeMark outcome="fail" size="1em" /><LessonText
                text={t('mismatch', { held: heldText })}
                inline
              />
            </strong>
          {/if}
        {/snippet}
        <RequestBar
          from={from / slots}
          until={(until + 1) / slots}
          mark="ok"
          colour={colours.get(shown.text)}
          dot={dots[i] ?? null}
        />
      </HistoryLine>
    </div>
  {/each}
  <div class="copy" aria-hidden="true"><CopyStrip {stretches} {colours} /></div>
  <p class="axis" aria-hidden="true"><b>{timelineText('key.copy')}</b>{timelineText('time')}</p>
</div>

<style>
  .board {
    --bar-height: 1.5em;
    --dot-size: 1.1em;
    padding: 0.4em 0.8em 0.3em;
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
  }
  .movable {
    cursor: ew-resize;
    touch-action: pan-y pinch-zoom;
  }
  strong {
    display: inline-flex;
    gap: 0.2em;
    align-items: center;
    color: var(--fail);
  }
  input:focus-visible + :global(* [data-mark]) {
    outline: 3px solid var(--focus);
    outline-offset: 1px;
  }
  /* Dragging can make a stretch as short as one slot, and the board must keep its height. */
  .copy {
    white-space: nowrap;
  }
  .axis {
    display: flex;
    justify-content: space-between;
    margin-top: 0.1em;
    color: var(--ink-soft);
  }
</style>
