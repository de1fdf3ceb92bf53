<script lang="ts">
  import type { ContentOf } from '../../../../features/slides/content.ts';
  import Picture from '../../../../features/slides/Picture.svelte';
  import { numberText } from '../../../../text/questions.ts';
  import Choices from '../../../student/question/Choices.svelte';
  import NumberAnswer from '../../../student/question/NumberAnswer.svelte';
  import { t as voteText } from '../../../student/question/messages.ts';
  import type { Voting } from '../../../student/question/voting.svelte.ts';
  import Lead from './Lead.svelte';

  type Props = {
    readonly voting: Voting;
    readonly content: ContentOf<'question'>;
    /** When looking back at a fork: the option that was played last, and how to play another. */
    readonly decided: { readonly option: number; readonly onchoose: (option: number) => void } | null;
  };
  const { voting, content, decided }: Props = $props();

  const { question, given, scene } = $derived(content);
  /** Null when looking back at an earlier question. */
  const current = $derived(voting.question?.text === question.text ? voting.question : null);
  const mine = $derived(current === null ? null : voting.mine);
  const isOpen = $derived(current?.is === 'open');
</script>

<Lead text={question.text} {given} isQuestion />
{#if scene !== null}<div data-area="picture"><Picture {scene} /></div>{/if}
{#if question.kind !== 'goal'}
  <div data-area="detail" role="group" aria-label={voteText('yourAnswer')}>
    {#if decided !== null}
      <Choices choices={question.choices} mine={decided.option} isOpen onanswer={decided.onchoose} />
    {:else if question.kind === 'choice'}
      <Choices choices={question.choices} {mine} {isOpen} onanswer={(choice) => voting.answer(choice)} />
    {:else if current?.span}
      {#if isOpen}<NumberAnswer span={current.span} {voting} />{/if}
      {#if mine !== null}
        <p role="status">{voteText('yourAnswer')}: <b>{numberText(mine, current.span.unit)}</b></p>
      {/if}
    {/if}
  </div>
{/if}

<style>
  [data-area='picture'] {
    --picture-min: 12rem;
  }
  [data-area='detail'] {
    padding: var(--space-1);
  }
</style>
