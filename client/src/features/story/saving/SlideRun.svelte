<script lang="ts">
  import { formatList } from '#shared/text/lists.ts';
  import { t } from './messages.ts';
  import type { SavedSlide } from './saved-slides.ts';
  import SlideFigure from './SlideFigure.svelte';

  /** Slides that the wall showed one after another. Those that the file has already are only named. */
  const { slides }: { readonly slides: readonly SavedSlide[] } = $props();

  const repeated = $derived(slides.flatMap(({ number, isRepeated }) => (isRepeated ? String(number) : [])));
</script>

<div class="v-stack contained">
  {#if repeated.length > 0}
    <p>{t('slides.repeated', { count: repeated.length, numbers: formatList(repeated) })}</p>
  {/if}
  {#each slides.filter(({ isRepeated }) => !isRepeated) as slide (slide.number)}
    <SlideFigure {slide} />
  {/each}
</div>
