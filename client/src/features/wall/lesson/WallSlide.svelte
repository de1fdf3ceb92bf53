<script lang="ts">
  import type { Slide } from '#shared/teaching/slide.ts';
  import Stage from '../../../diagrams/stage/Stage.svelte';
  import type { ClassroomState } from '../../../live/classroom.svelte.ts';
  import type { QuestionView } from '../../../text/questions.ts';
  import Fitted from '../../slides/Fitted.svelte';
  import SlideFrame from '../../slides/SlideFrame.svelte';
  import type { JoinDetails } from '../../slides/join-details.ts';
  import SlideView from '../../slides/SlideView.svelte';
  import { t } from '../messages.ts';

  /** A lesson's slide. A class that has already joined sees its new cluster in place of the large join code. */
  type Props = {
    readonly classroom: ClassroomState;
    readonly slide: Slide;
    readonly join: JoinDetails;
    /** Shown in the slide's place. */
    readonly poll: QuestionView | null;
  };
  const { classroom, slide, join, poll }: Props = $props();

  const { content, lesson } = $derived(slide);
  const isFirstAct = $derived((classroom.summary?.act ?? 1) === 1);
</script>

{#if content.kind === 'lobby' && content.students > 0 && !isFirstAct && poll === null}
  <SlideFrame section={t('nextLesson')} title="" progress={null} {join}>
    <div class="opening">
      <Fitted maxHeight="calc(6.6 * var(--unit))"><h2 dir="auto">{lesson.title}</h2></Fitted>
      <p>{t('stillJoined', { count: content.students })}</p>
      {#if content.scene !== null}<Stage scene={content.scene} />{/if}
    </div>
  </SlideFrame>
{:else}
  <SlideView {slide} code={join.code} joinUrl={join.url} isNewAddress={join.isNewAddress} {poll} />
{/if}

<style>
  .opening {
    display: grid;
    grid-template: auto auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.4em;
  }
  h2 {
    font-size: var(--type-4xl);
    font-weight: 780;
  }
  p {
    font-size: var(--type-l);
    font-weight: 650;
  }
</style>
