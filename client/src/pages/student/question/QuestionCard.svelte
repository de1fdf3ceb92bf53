<script lang="ts">
  import type { Snippet } from 'svelte';
  import { widthOf } from '#shared/text/width.ts';
  import { type QuestionView, numberText } from '#client/src/text/questions.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Choices from './Choices.svelte';
  import NumberAnswer from './NumberAnswer.svelte';
  import ResultCard from './ResultCard.svelte';
  import { markNoteOf } from './mark-note.ts';
  import { t } from './messages.ts';
  import { resultOf } from './result.ts';
  import type { Voting } from './voting.svelte.ts';

  /** The class's question in any state, in a lesson or in free play. */
  type Props = {
    readonly question: QuestionView;
    readonly voting: Voting;
    /** What to know before reading the question. */
    readonly children?: Snippet;
    /** What is needed to answer it. It stands between the question and the choices. */
    readonly premise?: Snippet;
    readonly hasPicture?: boolean;
  };
  let { question, voting, children, premise, hasPicture = false }: Props = $props();

  const isOpen = $derived(question.is === 'open');
  const mine = $derived(voting.mine);
  const markNote = $derived(markNoteOf(question));
  const label = $derived.by(() => {
    if (question.kind === 'goal') return t('goal');
    if (!isOpen) return t('closed');
    if (question.vote === 2) return t('secondVote');
    if (question.quiz?.repeat) return t('again');
    if (question.gradable && question.quiz === undefined) return t('predict');
    return t(question.pointFor === undefined ? 'poll' : 'marked');
  });
  const status = $derived.by(() => {
    if (question.kind === 'goal') return t('goalOpen');
    if (question.hasEarlierVote === true && mine === null && voting.progress === null)
      return t(isOpen ? 'earlierVote.open' : 'earlierVote');
    if (!isOpen) return mine === null ? t('noAnswer') : t('final');
    if (voting.progress !== null) return t(voting.progress);
    if (mine !== null) return t('received');
    return question.span === null ? t('choose') : '';
  });
</script>

{#if question.is === 'graded'}
  <ResultCard result={resultOf(question)} takesVotes={question.kind !== 'goal'} {markNote} />
{:else}
  <section aria-labelledby="question">
    <div class="prompt">
      <p class="label text-s text-accent">{label}</p>
      {#if markNote !== ''}<p class="text-s text-soft">{markNote}</p>{/if}
      {@render children?.()}
      <LessonText
        text={question.text}
        heading={{ level: 2, id: 'question', class: { long: hasPicture || widthOf(question.text) > 110 } }}
      />
      {@render premise?.()}
    </div>
    <div>
      {#if question.span !== null}
        {#if isOpen}
          {#key question.number}
            <NumberAnswer span={question.span} {voting} />
          {/key}
        {/if}
        {#if mine !== null}
          <p class="number">
            {t('label.yourAnswer')}
            <span><LessonText text={numberText(mine, question.span.unit)} inline /></span>
          </p>
        {/if}
      {:else if question.kind === 'choice'}
        <Choices
          choices={question.choices}
          {mine}
          {isOpen}
          isCompact={hasPicture}
          onanswer={(choice) => voting.answer(choice)}
        />
      {/if}
    </div>
    <p class={['status text-s text-soft', { warning: voting.needsAttention }]} role="status">{status}</p>
  </section>
{/if}

<style>
  section,
  div {
    display: grid;
    align-content: start;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    overflow-wrap: anywhere;
  }
  .label {
    font-weight: 700;
  }
  .prompt :global(h2) {
    font-size: var(--text-xl);
    line-height: 1.2;
    text-wrap: pretty;
  }
  .prompt :global(.long) {
    font-size: var(--text-l);
  }
  .number {
    font-size: var(--text-l);
    font-weight: 700;
  }
  .warning {
    color: var(--info);
    font-weight: 700;
  }
  /* On a small phone, seeing all choices matters more than large type. */
  @media (max-height: 42rem) {
    section,
    div {
      gap: var(--space-2);
    }
    .prompt :global(h2),
    .prompt :global(.long) {
      font-size: var(--text-m);
    }
  }
  /* On a phone that is held sideways, the answers stand beside the question. */
  @media (min-width: 36rem) and (max-height: 30rem) {
    section {
      grid-template: auto 1fr / repeat(2, minmax(0, 1fr));
      column-gap: var(--space-4);
    }
    .prompt {
      grid-row: 1 / -1;
    }
  }
</style>
