<script lang="ts">
  import { t as questionText } from '../../../text/questions/messages.ts';
  import Button from '../../../ui/Button.svelte';
  import VoteChart from '../../../ui/VoteChart.svelte';
  import Refused from '../shell/Refused.svelte';
  import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';
  import {
    type QuestionView,
    decidingRequestText,
    numberText,
    rightIndexes,
  } from '../../../text/questions.ts';
  import { t } from './messages.ts';

  /** The teacher's ad hoc question, with the votes so far and its controls. */
  type Props = { readonly classroom: ConsoleClassroom; readonly question: QuestionView };
  let { classroom, question }: Props = $props();

  const { cues } = $derived(classroom);
  const isGoal = $derived(question.kind === 'goal');
  const reached = $derived(isGoal ? (question.right?.[0] ?? 0) : 0);
  const found = $derived(question.span?.found ?? null);
</script>

<section class="question callout v-stack contained text-s" aria-label={t('text')}>
  <div class="v-stack contained gap-1">
    <p class="text" dir="auto">{isGoal ? `${t('goal')}: ` : ''}{question.text}</p>
    {#if isGoal}
      <p class={{ right: reached > 0 }} role="status">
        {reached > 0
          ? t('reached', { clusters: reached, of: classroom.summary?.clusters.length ?? 1 })
          : t('notYet')}
        {question.by === null ? '' : decidingRequestText(question.by)}
      </p>
    {/if}
    {#if found !== null}
      <p class="right">
        {questionText('cameOut', { result: numberText(found, question.span?.unit ?? '') })}.
      </p>
    {/if}
    <VoteChart
      choices={question.choices}
      counts={question.counts ?? []}
      right={rightIndexes(question.right)}
      isNumbered
    />
  </div>
  <div class="h-stack h-wrap gap-1">
    {#if question.answered !== null && question.is === 'open'}
      <p class="tabular" role="status">
        {questionText('answered', { count: question.answered.count, total: question.answered.of })}
      </p>
    {/if}
    {#if question.is === 'open'}<Button size="s" onclick={() => cues.question('close')}>{t('close')}</Button
      >{/if}
    {#if question.is === 'closed' && question.vote === 1 && !isGoal}
      <Button size="s" onclick={() => cues.question('again')}>{t('again')}</Button>
    {/if}
    {#if question.is === 'closed' && !isGoal}
      <Button size="s" onclick={() => cues.question('reveal')}>{t('reveal')}</Button>
    {/if}
    {#if question.gradable && question.is !== 'open' && !isGoal}
      <Button size="s" onclick={() => cues.question('grade')}>{t('grade')}</Button>
    {/if}
    <Button size="s" tone="quiet" onclick={() => cues.question('dismiss')}>{t('dismiss')}</Button>
    <Refused commands={cues} control="question" />
  </div>
</section>

<style>
  .question {
    border: 1px solid var(--line-strong);
    background: var(--surface);
  }
  .text,
  .right {
    font-weight: 700;
  }
  .right {
    color: var(--ok);
  }
</style>
