<script lang="ts">
  import type { PresenterNotes } from '#shared/teaching/slide.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import VoteChart from '#client/src/ui/VoteChart.svelte';
  import { t } from './messages.ts';

  /** The lesson's question. Votes and answer are shown only on request: students may see this screen. */
  let { question }: { readonly question: PresenterNotes['question'] } = $props();

  let isShown = $state(false);
</script>

<p><LessonText text={question.text} /></p>
<button
  class="text-accent text-strong"
  type="button"
  aria-expanded={isShown}
  onclick={() => (isShown = !isShown)}
>
  {isShown ? t('hideAnswer') : t('showAnswer')}
</button>
{#if isShown}
  <div class="text-s">
    <VoteChart
      choices={question.choices}
      counts={question.counts}
      highlighted={question.choices.flatMap((choice, index) => (choice === question.expected ? index : []))}
      isNumbered
    />
  </div>
  {#if question.expected === null}
    <p>{t('noExpected')}</p>
  {:else}
    <p>
      <strong>{t('expected')}:</strong> <span><LessonText text={question.expected} inline /></span>
    </p>
  {/if}
{/if}

<style>
  button {
    justify-self: start;
    min-height: 2.25rem;
    padding: 0;
    border: 0;
    background: none;
    text-align: left;
    text-decoration: underline;
    text-underline-offset: 0.18em;
  }
  @media (pointer: coarse) {
    button {
      min-height: var(--target);
    }
  }
</style>
