<script lang="ts">
  import type { ContentOf } from '#client/src/features/slides/content.ts';
  import { resultSceneOf } from '#client/src/features/slides/display.ts';
  import Evidence from '#client/src/features/slides/Evidence.svelte';
  import { t as slideText } from '#client/src/features/slides/messages.ts';
  import { t as voteText } from '../../../student/question/messages.ts';
  import { pictureLabel, runLabel } from '../own-labels.ts';
  import { isRepeatedIn } from '../repeats.ts';
  import Step from '../Step.svelte';
  import { getStep } from '../step-context.ts';
  import { t } from '../messages.ts';
  import AnswerStrip from './AnswerStrip.svelte';
  import Headline from './Headline.svelte';
  import Outcome from './Outcome.svelte';
  import ScenePicture from './ScenePicture.svelte';
  import Term from './Term.svelte';

  /** The player's own answer in place of a class's votes, or the term that names the result. */
  const { content }: { readonly content: ContentOf<'result'> } = $props();

  const { play, slide, reading } = $derived.by(getStep());
  const { beat, question, goal, evidence, picture: excerpt } = $derived(content);
  const vote = $derived(content.votes.at(-1));
  const isRight = $derived(
    vote === undefined || vote.voters === 0 || content.rightChoice === null ? null : vote.right > 0,
  );
  const mine = $derived.by(() => {
    const latest = play.voter.lesson.activity?.result;
    // Of an earlier question, the slide knows only the choice, or the range in which a number was counted.
    if (latest?.question === question.text) return latest.mine;
    return question.choices[vote?.counts.findIndex((count) => count > 0) ?? -1] ?? null;
  });
  /** A number's choices are only ranges, so the headline gives its answer. */
  const rightAnswer = $derived(
    question.kind === 'choice' ? (question.choices[content.rightChoice ?? -1] ?? null) : null,
  );
  const scene = $derived.by(() => {
    if (excerpt !== undefined) return content.scene;
    return beat === null ? resultSceneOf(content) : null;
  });
  /** The strip has the right choice already, so the question takes the place of a headline that would repeat it. */
  const isQuestionHeadline = $derived(content.headline === rightAnswer && mine !== null);
  const headline = $derived.by(() => {
    if (beat === 'term') return content.explanation;
    if (content.solution !== undefined) return slideText('wouldHaveWorked', { solution: content.solution });
    return excerpt?.caption ?? (isQuestionHeadline ? question.text : content.headline);
  });
  const term = $derived(
    slide.section !== 'apply' && (beat !== 'votes' || excerpt !== undefined) ? content.term : null,
  );
  const showsEvidence = $derived(beat === null && evidence.length > 0);
  const reason = $derived.by(() => {
    if (beat === 'term' || content.reason === undefined) return null;
    return isRepeatedIn(content.reason, play.explanation?.paragraphs.join(' ') ?? '') ? null : content.reason;
  });
  const outcomeText = $derived(excerpt?.outcome ?? reason);

  let hasPlayed = $state(false);
  /** A run that the player has not seen yet plays before its verdict. */
  const isMoving = $derived(scene !== null && excerpt?.caption != null && !hasPlayed);
  const isPending = $derived(isMoving && !reading.isReleased && !slide.isReview);
</script>

{#snippet picture()}
  <ScenePicture
    {scene}
    run={pictureLabel(excerpt?.run, play.looksBack)}
    onmotion={(moves) => (hasPlayed ||= !moves)}
  />
{/snippet}
{#snippet outcome()}
  {#if outcomeText !== null}<Outcome text={outcomeText} />{/if}
  {#if showsEvidence}
    <Evidence
      lines={evidence.map((line) => ({ ...line, run: line.run && runLabel(line.run, line.isUnnamedOwnRun) }))}
    />
  {/if}
{/snippet}
{#snippet closing()}
  {#if term !== null}<Term {term} />{/if}
{/snippet}

<Step
  picture={scene === null ? undefined : picture}
  outcome={outcomeText !== null || showsEvidence ? outcome : undefined}
  closing={term === null ? undefined : closing}
  {isMoving}
>
  {#snippet lead()}
    {#if beat !== 'term' && goal !== null}
      <AnswerStrip
        text={voteText(`goalVerdict.${goal.reached > 0 ? 'right' : 'wrong'}`)}
        isRight={goal.reached > 0}
      />
    {:else if beat !== 'term' && mine !== null}
      <AnswerStrip text={t('yourAnswer', { answer: mine })} {isRight} {rightAnswer} {isPending} />
    {/if}
    {#if headline !== ''}
      <Headline text={headline} isQuestion={headline === question.text} isGoal={question.kind === 'goal'} />
    {/if}
  {/snippet}
</Step>
