<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import QuestionCard from './QuestionCard.svelte';
  import { t } from './messages.ts';
  import { resultOf, verdictOf } from './result.ts';

  /** The class's question above the node. Once voting is over it folds to one line, which a tap opens. */
  let { student }: { readonly student: StudentState } = $props();

  const { voting, foreground } = $derived(student);
  const { question } = $derived(voting);
</script>

{#if question !== null && foreground === 'poll'}
  <div class="card"><QuestionCard {question} {voting} /></div>
{:else if question?.kind === 'goal' && question.is !== 'graded'}
  <div class="card goal text-s break-anywhere">
    {t('label.goal')}
    <h2><LessonText text={question.text} /></h2>
  </div>
{:else if question !== null}
  {const { headline, mine } = $derived(resultOf(question))}
  {const verdict = $derived(verdictOf(question))}
  {#key `${question.number} ${question.is}`}
    <details class="card">
      <summary class="truncate">
        {#if question.is !== 'graded'}
          {#if mine === null}
            {t('didNotVote')}
          {:else}
            <b>{t('label.yourAnswer')}</b> <span><LessonText text={mine} inline /></span>
          {/if}
        {:else if verdict === 'neutral'}
          <b>{t('label.result')}</b> <span><LessonText text={headline} inline /></span>
        {:else if question.kind === 'goal'}
          <b class={verdict}>{t(`goalVerdict.${verdict}`)}</b>
        {:else}
          <b class={verdict}>{t(`verdict.${verdict}`)}</b>
          {t('label.answer')}
          <span><LessonText text={headline} inline /></span>
        {/if}
      </summary>
      <QuestionCard {question} {voting} />
    </details>
  {/key}
{/if}

<style>
  h2 {
    display: inline;
    font-size: inherit;
  }
  .goal {
    padding: var(--space-2) var(--space-3);
  }
  details {
    padding: 0 var(--space-3);
  }
  details[open] {
    padding-bottom: var(--space-3);
  }
  summary {
    font-size: var(--text-s);
    line-height: 2.75rem;
  }
  .right {
    color: var(--ok);
  }
  .wrong {
    color: var(--fail);
  }
</style>
