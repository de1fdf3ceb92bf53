<script lang="ts">
  import type { ContentOf } from '#client/src/features/slides/content.ts';
  import { numberText } from '#client/src/text/questions.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Choices from '../../../student/question/Choices.svelte';
  import NumberAnswer from '../../../student/question/NumberAnswer.svelte';
  import { t as voteText } from '../../../student/question/messages.ts';
  import Step from '../Step.svelte';
  import { getStep } from '../step-context.ts';
  import Headline from './Headline.svelte';
  import ScenePicture from './ScenePicture.svelte';

  type Props = { readonly content: ContentOf<'question'>; readonly isSelfContained: boolean };
  const { content, isSelfContained }: Props = $props();

  const { play, slide, reading } = $derived.by(getStep());
  const { voting } = $derived(play.voter);
  const { question, given, scene } = $derived(content);
  /** Null when looking back at an earlier question. */
  const current = $derived(voting.question?.text === question.text ? voting.question : null);
  const mine = $derived(current === null ? null : voting.mine);
  const isOpen = $derived(current?.is === 'open');
  const figure = $derived(slide.isReview ? undefined : play.voter.lesson.activity?.step?.figure);
  /** A question about another run has no node of the player's. */
  const own = $derived(figure?.kind === 'scene' && figure.hasOwnNode === true ? play.node : undefined);

  /** On a small screen, the player may not have seen the last choices. They can still change their answer. */
  function answer(choice: number): void {
    voting.answer(choice);
    if (reading.hasMoreBelow) reading.readOn();
  }
</script>

{#snippet picture()}<ScenePicture {scene} {own} />{/snippet}
{#snippet form()}
  <div role="group" aria-label={voteText('yourAnswer')}>
    {#if slide.fork?.isDecided === true}
      <Choices
        choices={question.choices}
        mine={slide.fork.option}
        isOpen
        isCompact
        onanswer={(option) => play.move('next', option)}
      />
    {:else if question.kind === 'choice'}
      <Choices choices={question.choices} {mine} {isOpen} isCompact onanswer={answer} />
    {:else if current?.span}
      {#if isOpen}<NumberAnswer span={current.span} {voting} />{/if}
      {#if mine !== null}
        <p role="status">
          {voteText('yourAnswer')}: <b><LessonText text={numberText(mine, current.span.unit)} inline /></b>
        </p>
      {/if}
    {/if}
  </div>
{/snippet}

<Step
  picture={scene === null ? undefined : picture}
  {given}
  form={question.kind === 'goal' ? undefined : form}
  isExplanationBackground={isSelfContained && question.kind !== 'goal'}
>
  {#snippet lead()}<Headline text={question.text} isQuestion isGoal={question.kind === 'goal'} />{/snippet}
</Step>
