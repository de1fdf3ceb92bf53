<script lang="ts">
  import { t } from '../messages.ts';
  import type { Playback } from '../playback/playback.svelte.ts';
  import { playerClock } from './clock.ts';

  /** One chapter as a line: its named moments, when its network was broken, and where the player stands. */
  const { playback }: { readonly playback: Playback } = $props();

  /** Pixels for a letter of a label. */
  const LETTER_WIDTH = 8;
  /** Pixels by which a label may start after its tick. */
  const SHIFT_MAX = 32;

  let width = $state(600);

  const { track, offset } = $derived(playback);
  const percentOf = (ms: number): number => (100 * ms) / Math.max(1, track.length);
  const xOf = (ms: number): number => (percentOf(ms) / 100) * width;
  /** A label starts at its tick, or ends there if the next is too close. One that would stray from its tick is left out. */
  const ticks = $derived.by(() => {
    let taken = 0;
    return track.moments.flatMap(({ offset: ms, label, holdMs, step }, index) => {
      const x = xOf(ms);
      const needed = (label?.length ?? 0) * LETTER_WIDTH + LETTER_WIDTH;
      const next = track.moments.slice(index + 1).find((moment) => moment.label !== null);
      const isCrowded = next !== undefined && xOf(next.offset) - x < needed / 2;
      const wanted = isCrowded ? x - needed + LETTER_WIDTH : x;
      const left = Math.min(Math.max(wanted, taken), width - needed);
      const fits = label !== null && left >= taken && left - x <= SHIFT_MAX;
      if (fits) taken = left + needed;
      const isMarked = label !== null || holdMs > 0 || step === null;
      return isMarked ? { x, left, label: fits ? label : null } : [];
    });
  });
</script>

<div class="slider" bind:clientWidth={width}>
  <input
    type="range"
    min="0"
    max={track.length}
    value={offset}
    aria-label={t('time')}
    aria-valuetext={t('timeOf', { time: playerClock(offset), length: playerClock(track.length) })}
    onpointerdown={() => playback.askForFootage()}
    oninput={({ currentTarget }) => playback.scrubTo(Number(currentTarget.value))}
  />
  <div class="drawing" aria-hidden="true">
    <div class="rail">
      <span class="played" style:width="{percentOf(offset)}%"></span>
      {#each track.outages as { from, until }, index (index)}
        <span class="outage" style:left="{percentOf(from)}%" style:width="{percentOf(until - from)}%"></span>
      {/each}
    </div>
    {#each ticks as { x, left, label }, index (index)}
      <span class="tick" style:left="{x}px"></span>
      {#if label !== null}<span class="label" style:left="{left}px" data-moment>{label}</span>{/if}
    {/each}
    <span class="thumb" style:left="{percentOf(offset)}%"></span>
  </div>
</div>

<style>
  .slider {
    position: relative;
    height: 46px;
    margin-inline: 10px;
  }
  input {
    position: absolute;
    inset: 0 -10px;
    z-index: 1;
    width: calc(100% + 20px);
    height: 100%;
    margin: 0;
    opacity: 0;
    cursor: pointer;
  }
  .drawing span,
  .rail {
    position: absolute;
  }
  .rail {
    inset: 27px 0 auto;
    height: 10px;
    overflow: hidden;
    border-radius: var(--radius-pill);
    outline: 1px solid transparent;
    background: var(--line);
  }
  .rail span {
    height: 100%;
  }
  .played {
    background: var(--line-strong);
  }
  .outage {
    min-width: 3px;
    background: var(--fail);
    opacity: 0.5;
  }
  .tick {
    top: 21px;
    height: 16px;
    border-left: 2px solid var(--ink-soft);
  }
  .label {
    top: 3px;
    color: var(--ink-soft);
    font-size: 13px;
    font-weight: 650;
    line-height: 1.3;
    white-space: nowrap;
  }
  .thumb {
    top: 21px;
    width: 22px;
    height: 22px;
    margin-left: -11px;
    border: 3px solid var(--surface);
    border-radius: 50%;
    background: var(--accent);
  }
  input:focus-visible + .drawing .thumb {
    outline: 3px solid var(--focus);
  }
</style>
