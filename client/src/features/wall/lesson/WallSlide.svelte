<script lang="ts">
  import type { Slide } from '#shared/teaching/slide.ts';
  import Stage from '#client/src/diagrams/stage/Stage.svelte';
  import type { ClassroomState } from '#client/src/live/classroom.svelte.ts';
  import type { QuestionView } from '#client/src/text/questions.ts';
  import Frame from '../../frame/Frame.svelte';
  import type { JoinDetails } from '../../frame/join-details.ts';
  import SlideView from '../../slides/SlideView.svelte';
  import { t } from '../messages.ts';

  /** A lesson's slide. A class that has already joined gets no large join code, and sees its new cluster once bots have rehearsed it. */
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
  {const detail = $derived(t('stillJoined', { count: content.students }))}
  <Frame where={[t('nextLesson')]} headline={{ text: lesson.title, detail }} {join}>
    {#if content.scene !== null}<Stage scene={content.scene} />{/if}
  </Frame>
{:else}
  <SlideView
    {slide}
    code={join.code}
    joinUrl={join.url}
    isNewAddress={join.isNewAddress}
    isLocked={join.isLocked}
    {poll}
  />
{/if}
