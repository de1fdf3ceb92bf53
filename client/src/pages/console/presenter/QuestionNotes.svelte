<script lang="ts">
  import type { PresenterNotes } from '../../../../../shared/teaching/slide.ts';
  import { t } from './messages.ts';

  /** The lesson's question. Votes and answer are shown only on request: students may see this screen. */
  let { question }: { readonly question: PresenterNotes['question'] } = $props();

  let isShown = $state(false);
</script>

<p dir="auto">{question.text}</p>
<button type="button" aria-expanded={isShown} onclick={() => (isShown = !isShown)}>
  {isShown ? t('hideAnswer') : t('showAnswer')}
</button>
{#if isShown}
  <ol>
    {#each question.choices as choice, index (index)}
      <li class={{ expected: choice === question.expected }}>
        <b>{index + 1}</b>
        <span dir="auto">{choice}</span>
        {#if question.counts.length > 0}<strong class="tabular">
            <span class="unseen">{t('votesLabel')}:</span>
            {question.counts.map((round) => round[index] ?? 0).join(' → ')}
          </strong>{/if}
      </li>
    {/each}
  </ol>
  {#if question.expected === null}
    <p>{t('noExpected')}</p>
  {:else}
    <p><strong>{t('expected')}:</strong> <bdi>{question.expected}</bdi></p>
  {/if}
{/if}

<style>
  button {
    justify-self: start;
    min-height: 2.25rem;
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 600;
    text-align: left;
    text-decoration: underline;
    text-underline-offset: 0.18em;
  }
  li {
    display: grid;
    grid-template-columns: 1.5rem minmax(0, 1fr) auto;
    align-items: baseline;
    gap: var(--space-2);
    padding: 2px var(--space-1);
    border-radius: var(--radius-s);
    font-size: var(--text-s);
  }
  b {
    border-radius: var(--radius-s);
    background: var(--choice);
    color: var(--on-choice);
    text-align: center;
  }
  li strong {
    position: relative;
  }
  .expected {
    background: var(--ok-tint);
  }
  @media (pointer: coarse) {
    button {
      min-height: var(--target);
    }
  }
</style>
