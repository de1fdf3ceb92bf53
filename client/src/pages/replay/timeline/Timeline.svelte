<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { t } from '../messages.ts';
  import type { Playback } from '../playback/playback.svelte.ts';
  import ChapterChoice from './ChapterChoice.svelte';
  import ChapterSlider from './ChapterSlider.svelte';
  import { playerClock } from './clock.ts';

  /** Under the wall: play, step and drag within a chapter, and go to another. */
  const { playback }: { readonly playback: Playback } = $props();

  const ICONS = {
    previous: 'M-6 -6V6M6 -6L-3 0L6 6Z',
    play: 'M-4 -7L8 0L-4 7Z',
    pause: 'M-5.5 -6H-2.5V6H-5.5ZM2.5 -6H5.5V6H2.5Z',
    next: 'M6 -6V6M-6 -6L3 0L-6 6Z',
  } as const;

  const small = new MediaQuery('(max-width: 47.99rem), (max-height: 29.99rem)');
</script>

{#snippet button(icon: keyof typeof ICONS, press: () => void)}
  <button type="button" class={['centered', icon]} aria-label={t(icon)} title={t(icon)} onclick={press}>
    <svg viewBox="-12 -12 24 24" aria-hidden="true"><path d={ICONS[icon]} /></svg>
  </button>
{/snippet}

<footer class={{ isSmall: small.current }}>
  <div class="buttons h-stack gap-1">
    {@render button('previous', () => playback.previous())}
    {@render button(playback.isPlaying ? 'pause' : 'play', () => playback.toggle())}
    {@render button('next', () => playback.next())}
  </div>
  <div class="slider"><ChapterSlider {playback} /></div>
  <p class="tabular text-xs text-soft" aria-hidden="true">
    <b>{playerClock(playback.offset)}</b> / {playerClock(playback.track.length)}
  </p>
  {#if playback.chapters.length > 1}
    <div class="chapters"><ChapterChoice {playback} isCompact={small.current} /></div>
  {/if}
</footer>

<style>
  footer {
    display: grid;
    grid-template: 'buttons slider clock' auto 'buttons chapters chapters' auto / auto minmax(0, 1fr) auto;
    gap: 0 var(--space-2);
    align-items: center;
    padding: 0 var(--space-4) max(var(--space-1), env(safe-area-inset-bottom));
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  .buttons {
    grid-area: buttons;
    padding-top: var(--space-1);
  }
  .slider {
    grid-area: slider;
  }
  .chapters {
    grid-area: chapters;
  }
  p {
    grid-area: clock;
    padding: 18px 10px 0 0;
  }
  b {
    color: var(--accent);
  }
  button {
    width: var(--target);
    height: var(--target);
    padding: 0;
    border: 1px solid transparent;
    border-radius: 50%;
    background: none;
    color: var(--ink);
  }
  button:hover {
    background: var(--sunken);
  }
  button:is(.play, .pause) {
    background: var(--ink);
    color: var(--on-ink);
  }
  svg {
    width: 24px;
    height: 24px;
  }
  path {
    fill: currentcolor;
    stroke: currentcolor;
    stroke-width: 2;
    stroke-linejoin: round;
    stroke-linecap: round;
  }
  .isSmall {
    grid-template: 'slider slider clock' auto 'buttons chapters chapters' auto / auto minmax(0, 1fr) auto;
    padding-inline: var(--space-2);
  }
  .isSmall .buttons {
    padding: 0;
  }
  .isSmall p {
    padding-right: 0;
  }
  @media (max-height: 29.99rem) and (min-width: 32rem) {
    .isSmall {
      grid-template: 'buttons slider clock chapters' auto / auto minmax(0, 1fr) auto fit-content(11rem);
      padding-top: 2px;
    }
  }
</style>
