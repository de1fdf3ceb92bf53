<script lang="ts">
  import { t } from '../messages.ts';
  import { ownAnswers } from '../questions.ts';
  import Quotation from '../Quotation.svelte';
  import type { Question } from '../step.ts';

  /** How the class voted, and the reader among them. */
  const { question, showsAnswer }: { readonly question: Question; readonly showsAnswer: boolean } = $props();

  const { lang } = $derived(question);
  const counts = $derived(question.votes?.at(-1)?.counts ?? []);
  const voters = $derived(
    Math.max(
      1,
      counts.reduce((sum, count) => sum + count, 0),
    ),
  );
  const mine = $derived(question.kind === 'choice' ? (question.mine?.at(-1) ?? null) : null);
  const answers = $derived(ownAnswers(question));
</script>

<ol>
  {#each question.choices as choice, i (i)}
    {@const count = counts[i] ?? 0}
    {@const isRight = showsAnswer && (question.right[i] ?? 0) > 0}
    <li class={{ mine: i === mine, isRight }} style:--share="{(100 * count) / voters}%">
      <span
        ><bdi {lang}>{choice}</bdi>{#if isRight}<b class="tag happened">✓ {t('question.happened')}</b
          >{/if}{#if i === mine}<b class="tag">{t('question.mine')}</b>{/if}</span
      >
      <b class="count tabular">{t('question.votes', { count })}</b>
    </li>
  {/each}
</ol>
{#if question.isOwn && answers.length === 0}
  <p>{t('question.missed')}</p>
{:else if answers.length > 0 && mine === null}
  <p><b>{t('question.mine')}:</b> <bdi {lang}>{answers.join(' → ')}</bdi></p>
{:else if answers.length > 1}
  <p>
    <Quotation
      text={answers[0] ?? ''}
      {lang}
      sentence={(answer) => t.parts('question.changed', { answer })}
    />
  </p>
{/if}

<style>
  ol {
    display: grid;
    gap: 0.35em;
  }
  li {
    display: flex;
    gap: 0.6em;
    align-items: center;
    justify-content: space-between;
    padding: 0.45em 0.6em;
    border: 2px solid var(--line);
    border-radius: var(--radius-m);
    background: linear-gradient(
      to right,
      var(--bar, var(--sunken)) var(--share),
      var(--surface) var(--share)
    );
    line-height: 1.2;
  }
  .mine {
    border-color: var(--accent);
  }
  .tag {
    display: block;
    color: var(--accent);
    font-size: 0.8em;
  }
  .isRight {
    --bar: var(--ok-tint);
    border-color: var(--ok);
  }
  .happened {
    color: var(--ok);
  }
  .count {
    font-size: 0.85em;
    white-space: nowrap;
  }
  p {
    margin-top: 0.4em;
    font-size: 0.9em;
  }
</style>
