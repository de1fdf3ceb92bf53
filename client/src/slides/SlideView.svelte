<script lang="ts">
  import type { Slide } from '../../../shared/teaching/slide.ts';
  import ScenePicture from '../scene/ScenePicture.svelte';

  /** A lesson's slide. It fills its box, which needs a height, and scales with it. */
  type Props = {
    readonly slide: Slide;
    /** The room code as it is shown: `K7M-2QD`. */
    readonly code: string;
    readonly joinUrl: string;
  };
  const { slide, code, joinUrl }: Props = $props();

  const content = $derived(slide.content);
  const headline = $derived.by(() => {
    if (content.kind === 'lobby') return joinUrl;
    if (content.kind === 'question') return content.question.text;
    return 'caption' in content ? content.caption : content.headline;
  });
</script>

<div class="slide">
  <p>{slide.lesson.title} · {code}</p>
  <h2 dir="auto">{headline}</h2>
  {#if 'scene' in content && content.scene !== null}<ScenePicture scene={content.scene} />{/if}
</div>

<style>
  .slide {
    display: grid;
    grid-template-rows: auto auto minmax(0, 1fr);
    height: 100%;
    container-type: size;
    background: var(--ground);
  }
  h2 {
    font-size: 3.6cqw;
  }
</style>
