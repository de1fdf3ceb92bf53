<script lang="ts">
  import type { Note } from '#shared/scene/model.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import SceneIcon from './SceneIcon.svelte';
  import { TONE_COLOURS } from './tones.ts';

  const { note }: { readonly note: Note } = $props();

  const { badge, skew } = $derived(note);
  // No-break spaces keep a formula such as “R = 4” on one line.
  const text = $derived((badge?.text ?? note.text).replace(/ = /g, '\u00a0=\u00a0'));
  // An error always has an icon, which a red value never has.
  const icon = $derived(badge?.icon ?? note.icon ?? (note.tone === 'bad' ? 'anomaly' : undefined));
  /** The clock's hand: up when it is right, a quarter turn away at one minute, and never more than half a turn. */
  const turn = $derived(skew === undefined ? 0 : skew / (Math.abs(skew) + 60_000) / 2);
</script>

<div
  class={['note', badge?.shape, { badge, sold: icon === 'ok' }]}
  data-tone={note.tone}
  style:color={TONE_COLOURS[note.tone]}
>
  {#if skew !== undefined}
    <span
      class="face"
      style:--from="{Math.min(0, turn)}turn"
      style:--arc="{Math.abs(turn)}turn"
      style:--hand="{turn}turn"
    ></span>
  {:else if icon !== undefined}
    <SceneIcon name={icon} />
  {/if}<LessonText {text} inline />
</div>

<style>
  .note {
    font-variant-numeric: tabular-nums;
    font-weight: 600;
  }
  .badge {
    white-space: nowrap;
  }
  .slip,
  .seat {
    margin-block: 0.04em;
    padding: 0 0.3em;
    border: 0.07em solid;
    background: var(--surface);
  }
  @supports (color: color-mix(in srgb, red, red)) {
    .slip,
    .seat {
      background: color-mix(in srgb, currentColor 9%, var(--surface));
    }
  }
  .seat {
    border-bottom-width: 0.25em;
    border-radius: 0.6em 0.6em 0.15em 0.15em;
  }
  .seat:not(.sold) {
    background: none;
  }
  .face {
    position: relative;
    display: inline-block;
    width: 1.2em;
    height: 1.2em;
    margin-right: 0.25em;
    border: 0.1em solid;
    border-radius: 50%;
    background: conic-gradient(from var(--from), var(--group-e) var(--arc), transparent 0);
    vertical-align: -0.22em;
  }
  .face::after {
    position: absolute;
    inset: 0 44% 50%;
    background: currentColor;
    content: '';
    rotate: var(--hand);
    transform-origin: bottom;
  }
</style>
