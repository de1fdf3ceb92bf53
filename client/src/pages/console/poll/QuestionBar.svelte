<script lang="ts">
  import { t as questionText } from '../../../text/questions/messages.ts';
  import Button from '../../../ui/Button.svelte';
  import Refused from '../shell/Refused.svelte';
  import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';
  import { type QuestionView, decidingRequestText, numberText } from '../../../text/questions.ts';
  import { t } from './messages.ts';

  /** The teacher's ad hoc question, with the votes so far and its controls. */
  type Props = {
    readonly classroom: ConsoleClassroom;
    readonly question: QuestionView;
    /** For a narrow column. */
    readonly stacked?: boolean;
  };
  let { classroom, question, stacked = false }: Props = $props();

  const { cues } = $derived(classroom);
  const counts = $derived(question.counts ?? []);
  const isGoal = $derived(question.kind === 'goal');
  const reached = $derived(isGoal ? (question.right?.[0] ?? 0) : 0);
  const found = $derived(question.span?.found ?? null);
</script>

<section class={['question', { stacked }]} aria-label={t('text')}>
  <div class="said">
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
    <ul>
      {#each question.choices as text, place (place)}
        <li class={{ right: (question.right?.[place] ?? 0) > 0 }} title={text}>
          <b>{place + 1}</b>
          <span dir="auto">{text}</span>
          <strong class="tabular">{counts.map((vote) => vote[place] ?? 0).join(' → ')}</strong>
        </li>
      {/each}
    </ul>
  </div>
  <div class="do">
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
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-4);
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--text-s);
  }
  .text {
    font-weight: 700;
  }
  .said {
    min-width: 0;
  }
  /* One line on any desktop, because the cluster needs the height. A truncated choice has a tooltip. */
  ul {
    display: flex;
    gap: var(--space-4);
  }
  li {
    display: flex;
    gap: var(--space-1);
    min-width: 0;
  }
  li strong {
    white-space: nowrap;
  }
  li span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .right {
    color: var(--ok);
    font-weight: 700;
  }
  .do {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    gap: var(--space-1);
    max-width: 24rem;
  }
  .stacked,
  .stacked ul {
    flex-direction: column;
    align-items: stretch;
    gap: var(--space-1);
  }
  .stacked li span {
    flex: 1;
    white-space: normal;
  }
  .stacked .do {
    justify-content: flex-start;
    max-width: none;
  }
  @media (max-width: 40rem) {
    .question {
      flex-wrap: wrap;
    }
    .do {
      flex: auto;
    }
  }
</style>
