<script lang="ts">
  import { activeLanguage, currentLanguage, withLanguage } from '#shared/text/catalogue.ts';
  import { decidingRequestText, happenedIn } from '#client/src/text/questions.ts';
  import Icon from '#client/src/ui/Icon.svelte';
  import { check, x } from '#client/src/ui/icons.ts';
  import { offeredTag } from '#client/src/ui/language.svelte.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import VotesFigure from './figures/VotesFigure.svelte';
  import { t } from './messages.ts';
  import { remarksOn, verdictOf } from './own-marks.ts';
  import { ownAnswers } from './questions.ts';
  import Quotation from './Quotation.svelte';
  import type { Question, QuotedScope } from './step.ts';

  /** Questions with their answers, the reader's marks and the reasons. `isBrief` folds the reasons away. */
  const {
    questions,
    isBrief = false,
  }: { readonly questions: readonly Question[]; readonly isBrief?: boolean } = $props();

  /** A lesson's scope describes the page's own sentences only if the page is in the language that it expects. */
  function scopeForOwnWords(scope: QuotedScope): QuotedScope {
    return scope?.lineDigests !== undefined && offeredTag(scope) === currentLanguage() ? scope : undefined;
  }
</script>

{#snippet reasons({ by, byName, why, textScope, names }: Question)}
  {#if by !== null}
    <p>
      <LessonText
        text={withLanguage({ ...activeLanguage(), names }, () => decidingRequestText(by, byName))}
        scope={scopeForOwnWords(textScope)}
      />
    </p>
  {/if}
  {#if why !== null}
    <p><LessonText text={why} scope={textScope} /></p>
  {/if}
{/snippet}

{#if questions.length > 0}
  <ol>
    {#each questions as question (question.number)}
      {const { votes, textScope } = $derived(question)}
      {const mark = $derived(verdictOf(question))}
      {const answers = $derived(ownAnswers(question))}
      {const happened = $derived(happenedIn(question))}
      {const hasChart = $derived(!isBrief && question.choices.length > 0 && (votes?.length ?? 0) > 0)}
      <li class={mark}>
        {#if mark !== null}
          <p class="mark"><Icon path={mark === 'right' ? check : x} size={18} />{t(`mark.${mark}`)}</p>
        {/if}
        <p class="text"><LessonText text={question.text} scope={textScope} /></p>
        {#if question.practice !== undefined}<p class="typed-lines">{question.rule.join('\n')}</p>{/if}
        {#if hasChart}
          <VotesFigure {question} showsAnswer />
        {:else if answers.length > 0}
          <p>
            <Quotation
              text={answers.join(' → ')}
              {textScope}
              sentence={(answer) => t.parts('question.yours', { answer })}
            />
          </p>
        {:else if question.isOwn && question.kind !== 'goal'}
          <p>{t('question.missed')}</p>
        {/if}
        {#if happened !== null && !(hasChart && question.kind === 'choice')}
          <p>
            <Quotation
              text={happened}
              textScope={question.kind === 'goal' ? undefined : textScope}
              sentence={(answer) => t.parts('question.answer', { answer })}
            />
          </p>
        {:else if happened === null && question.gradable}
          <p>{t('question.pending')}</p>
        {/if}
        {#if question.repeats !== undefined}<p>{t('question.repeated')}</p>{/if}
        {#if question.isSuperseded && question.mark?.isCounted !== true}
          <p>{t('question.superseded')}</p>
        {:else if question.mark !== undefined}
          {#each remarksOn(question.mark) as remark (remark)}<p>{remark}</p>{/each}
        {/if}
        {#if !isBrief}
          {@render reasons(question)}
        {:else if question.by !== null || question.why !== null}
          <details>
            <summary>{t('why')}</summary>
            {@render reasons(question)}
          </details>
        {/if}
      </li>
    {/each}
  </ol>
{/if}

<style>
  ol {
    display: grid;
    gap: 0.7em;
  }
  li {
    --verdict: var(--line-strong);
    display: grid;
    gap: 0.2em;
    padding-left: 0.7em;
    border-left: 4px solid var(--verdict);
    font-size: var(--type-s);
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .right {
    --verdict: var(--ok);
  }
  .wrong {
    --verdict: var(--fail);
  }
  .mark {
    display: flex;
    gap: 0.25em;
    align-items: center;
    color: var(--verdict);
    font-weight: 700;
  }
  .text {
    font-weight: 700;
  }
  summary {
    line-height: 2.75rem;
  }
</style>
