<script lang="ts">
  import { predictionTexts } from '../../../boards/canvas/prediction/texts.ts';
  import Fitted from '../../../slides/Fitted.svelte';
  import type { QuestionView } from '../../../../text/questions.ts';
  import type { WallModeProps } from '../../modes/mode.ts';
  import { t } from '../messages.ts';
  import RoundFrame from '../../round/RoundFrame.svelte';
  import VoteChart from '../../../../ui/VoteChart.svelte';

  /** Before the cut: the system's rule and the question, and then how the class voted. */
  const { wall, join, question }: WallModeProps & { readonly question: QuestionView } = $props();

  const texts = $derived(predictionTexts(question));
  const isOpen = $derived(question.is === 'open');
  const { count, of: students } = $derived(question.answered ?? { count: 0, of: 0 });
  const headline = $derived(
    isOpen ? { text: t('predict'), detail: t('vote') } : { text: t('voted'), detail: t('findOut') },
  );
</script>

<RoundFrame {wall} {join} headline={{ ...headline, tone: 'info' }}>
  <div class="prediction" class:with-rule={texts.rule.length > 0}>
    {#if texts.rule.length > 0}
      <Fitted>
        <section>
          <h2>{t('rule')}</h2>
          {#each texts.rule as sentence, i (i)}<p>{sentence}</p>{/each}
        </section>
      </Fitted>
    {/if}
    <Fitted>
      <div class="question">
        <h2>{texts.question}</h2>
        <VoteChart
          choices={texts.choices}
          counts={isOpen ? [] : (question.counts?.slice(-1) ?? [])}
          isNumbered
        />
        <p class="answered" style:visibility={isOpen ? null : 'hidden'}>
          <progress value={count} max={Math.max(1, students)} aria-hidden="true"></progress>
          {t('answered', { count, students })}
        </p>
      </div>
    </Fitted>
  </div>
</RoundFrame>

<style>
  .prediction {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 1.1em;
    padding: 0.5em 0.6em;
  }
  .with-rule {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.9fr);
  }
  section {
    display: grid;
    gap: 0.7em;
    align-content: center;
    padding: 0.7em;
    border-radius: 0.5em;
    background: var(--accent-tint);
    font-size: var(--type-xl);
    font-weight: 620;
    line-height: 1.2;
  }
  section h2 {
    color: var(--accent);
    font-size: var(--type-s);
    font-weight: 800;
  }
  .question {
    display: grid;
    grid-template-rows: auto 1fr auto;
    gap: 0.45em;
    font-size: var(--type-xl);
  }
  .question h2 {
    font-size: var(--type-m);
    font-weight: 850;
    text-wrap: initial;
  }
  .answered {
    display: flex;
    gap: 0.6em;
    align-items: center;
    font-size: var(--type-s);
    font-variant-numeric: tabular-nums;
    font-weight: 750;
  }
  progress {
    flex: 1;
    accent-color: var(--accent);
  }
</style>
