<script lang="ts">
  import LessonText from '../../../ui/LessonText.svelte';
  import WhatIfSlide from './WhatIfSlide.svelte';
  import PlainScreen from '../plain/PlainScreen.svelte';
  import type { WallModeProps } from '../modes/mode.ts';
  import { useGestures } from '../state/gestures.ts';
  import WallSlide from './WallSlide.svelte';

  /** The lesson's slide, or its cluster while the teacher looks back. */
  const { wall, join }: WallModeProps = $props();

  const gestures = useGestures();
  const { view, classroom } = $derived(wall);
  const { slide } = $derived(classroom);
</script>

{#if view === 'what-if' && slide?.whatIf !== undefined}
  <main>
    <h1 class="unseen"><LessonText text={slide.lesson.title} inline /></h1>
    <WhatIfSlide
      live={wall.live}
      steps={slide.whatIf}
      title={slide.lesson.title}
      {join}
      overlay={gestures()}
    />
  </main>
{:else if (view === 'slide' || view === 'poll') && slide !== null}
  <!-- The storyboard script waits for these attributes. -->
  <main data-slide={slide.index} data-playing={'isPlaying' in slide.content && slide.content.isPlaying}>
    <h1 class="unseen"><LessonText text={slide.lesson.title} inline /></h1>
    <WallSlide {classroom} {slide} {join} poll={view === 'poll' ? classroom.poll : null} />
  </main>
{:else}
  <PlainScreen {wall} {join} />
{/if}
