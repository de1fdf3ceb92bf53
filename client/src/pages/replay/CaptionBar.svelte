<script lang="ts">
  import type { CaptionedScene } from '#shared/teaching/planning/captions.ts';
  import Button from '../../ui/Button.svelte';
  import type { ReplayRun } from './replay-run.svelte.ts';
  import { lastMomentOf } from './scenes.ts';
  import { replayWords as words } from './words.ts';

  /** The caption that the wall had at this moment, with a way to the previous and the next one. */
  type Props = {
    readonly run: ReplayRun;
    readonly scenes: readonly CaptionedScene[];
    /** `scenes.length` once the lesson's scenes are over. */
    readonly index: number;
  };
  const { run, scenes, index }: Props = $props();

  const scene = $derived(scenes[index]);
  const isOver = $derived(scene === undefined || run.at >= lastMomentOf(scene, run.end));
  const previous = $derived(scenes[index - 1]);
  const next = $derived(isOver ? scenes[index + 1] : scene);

  function goTo(target: CaptionedScene | undefined): void {
    if (target === undefined) return;
    run.playing = false;
    run.seek(lastMomentOf(target, run.end));
  }
</script>

<section class="h-stack h-wrap" aria-label={words.captions.title}>
  <p aria-live={run.playing ? 'off' : 'polite'}>
    {#if scene === undefined}
      {words.captions.after}
    {:else}
      <small class="text-s text-soft">{words.captions.step(index + 1, scenes.length)}</small>
      {scene.caption}
      {#if isOver && scene.outcome !== null}<strong>{scene.outcome}</strong>{/if}
    {/if}
  </p>
  <Button size="s" disabled={previous === undefined} onclick={() => goTo(previous)}>
    {words.captions.back}
  </Button>
  <Button size="s" tone="primary" disabled={next === undefined} onclick={() => goTo(next)}>
    {words.captions.next}
  </Button>
</section>

<style>
  section {
    flex: 1 0 100%;
    min-height: 4.5rem;
  }
  p {
    flex: 1 1 18rem;
    font-size: var(--text-l);
    line-height: 1.25;
  }
  small {
    display: block;
  }
</style>
