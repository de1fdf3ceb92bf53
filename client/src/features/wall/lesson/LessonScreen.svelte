<script lang="ts">
  import SlideView from '../../slides/SlideView.svelte';
  import WhatIfSlide from '../../what-if/WhatIfSlide.svelte';
  import FreePlayScreen from '../free-play/FreePlayScreen.svelte';
  import type { WallModeProps } from '../modes/mode.ts';

  /** The lesson's slide, or its cluster while the teacher looks back. */
  const { wall, join }: WallModeProps = $props();

  const { view, classroom } = $derived(wall);
  const { slide } = $derived(classroom);
</script>

{#if view === 'what-if' && slide?.whatIf !== undefined}
  <main>
    <h1 class="unseen">{slide.lesson.title}</h1>
    <WhatIfSlide live={wall.live} steps={slide.whatIf} title={slide.lesson.title} {join} />
  </main>
{:else if (view === 'slide' || view === 'poll') && slide !== null}
  <!-- The storyboard script waits for these attributes. -->
  <main data-slide={slide.index} data-playing={'isPlaying' in slide.content && slide.content.isPlaying}>
    <h1 class="unseen">{slide.lesson.title}</h1>
    <SlideView
      {slide}
      code={join.code}
      joinUrl={join.url}
      isNewAddress={join.isNewAddress}
      poll={view === 'poll' ? classroom.poll : null}
    />
  </main>
{:else}
  <FreePlayScreen {wall} {join} />
{/if}
