<script lang="ts">
  import { paceText } from '../../text/format.ts';
  import { replayWords as words } from './words.ts';
  import { FRAME_MS, SPEEDS, type ReplayRun } from './replay-run.svelte.ts';

  /** Play, pause and step, as on every player. */
  let { run }: { readonly run: ReplayRun } = $props();

  const ICONS = {
    start: 'M-7 -7V7M7 -7L-4 0L7 7Z',
    back: 'M6 -7L-4 0L6 7Z',
    play: 'M-5 -8L8 0L-5 8Z',
    pause: 'M-6 -7H-2V7H-6ZM2 -7H6V7H2Z',
    frame: 'M-6 -7L4 0L-6 7Z',
    event: 'M-7 -6L0 0L-7 6ZM4 -7H7V7H4Z',
    end: 'M7 -7V7M-7 -7L4 0L-7 7Z',
  } as const;
</script>

{#snippet button(icon: keyof typeof ICONS, label: string, keys: string, press: () => void, main = false)}
  <button
    class={['centered', { main }]}
    aria-label={label}
    title={`${label} (${keys})`}
    aria-keyshortcuts={keys}
    onclick={press}
  >
    <svg viewBox="-12 -12 24 24" aria-hidden="true"><path d={ICONS[icon]} /></svg>
  </button>
{/snippet}

<div class="h-stack h-wrap" role="group" aria-label={words.controls}>
  {@render button('start', words.start, 'Home', () => run.seek(0))}
  {@render button('back', words.back, ',', () => run.stepBy(-FRAME_MS))}
  {@render button(
    run.playing ? 'pause' : 'play',
    run.playing ? words.pause : words.play,
    'Space',
    () => run.toggle(),
    true,
  )}
  {@render button('event', words.event, '.', () => run.stepEvent())}
  {@render button('frame', words.frame, 'Shift+.', () => run.stepBy(FRAME_MS))}
  {@render button('end', words.end, 'End', () => run.seek(run.end))}
  <label class="h-stack text-strong">
    <span>{words.speed}</span>
    <select bind:value={run.pace}>
      {#each SPEEDS as speed (speed)}<option value={speed}>{paceText(speed * 1000)}</option>{/each}
    </select>
  </label>
</div>

<style>
  button {
    width: var(--target);
    height: var(--target);
    padding: 0;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--ink);
  }
  button:hover {
    background: var(--sunken);
  }
  .main {
    width: 4.25rem;
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
  }
  .main:hover {
    background: var(--ink-soft);
  }
  svg {
    width: 1.5rem;
    height: 1.5rem;
  }
  path {
    fill: currentcolor;
    stroke: currentcolor;
    stroke-width: 2;
    stroke-linejoin: round;
    stroke-linecap: round;
  }
  label {
    margin-left: auto;
    font-size: var(--text-s);
  }
  select {
    min-height: var(--target);
    border-radius: var(--radius-m);
  }
</style>
