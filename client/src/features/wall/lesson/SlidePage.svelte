<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Slide } from '#shared/teaching/slide.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { isWallPreview } from '../../frame/preview.ts';

  /** Gives a slide the page's landmark and main heading, unless the wall is only a preview. */
  const { slide, children }: { readonly slide: Slide; readonly children: Snippet } = $props();

  const isPreview = isWallPreview();
</script>

<!-- The storyboard script waits for these attributes. -->
<svelte:element
  this={isPreview ? 'div' : 'main'}
  data-slide={slide.index}
  data-playing={'isPlaying' in slide.content && slide.content.isPlaying}
>
  {#if !isPreview}
    <h1 class="unseen"><LessonText text={slide.lesson.title} inline /></h1>
  {/if}
  {@render children()}
</svelte:element>
