<script lang="ts">
  import { predictionTexts } from '../../../boards/canvas/prediction/texts.ts';
  import Fitted from '../../../slides/Fitted.svelte';
  import { t as slideText } from '../../../slides/messages.ts';
  import Turnout from '../../../slides/Turnout.svelte';
  import type { QuestionView } from '../../../../text/questions.ts';
  import type { WallModeProps } from '../../modes/mode.ts';
  import { t } from '../messages.ts';
  import RoundFrame from '../../round/RoundFrame.svelte';
  import VoteChart from '../../../../ui/VoteChart.svelte';

  /** Before the cut: the system's rule and the question, and then how the class voted. */
  const { wall, join, question }: WallModeProps & { readonly question: QuestionView } = $props();

  const texts = $derived(predictionTexts(question));
  const isOpen = $derived(question.is === 'open');
  const headline = $derived(
    isOpen ? { text: texts.question, detail: '' } : { text: t('voted'), detail: texts.question },
  );
</script>

<RoundFrame {wall} {join} headline={{ ...headline, tone: 'info' }} hasCounts>
  <div class={['prediction', { hasRule: texts.rule.length > 0 }]}>
    {#if texts.rule.length > 0}
      <Fitted>
        <section>
          <h2>{t('rule')}</h2>
          {#each texts.rule as sentence, i (i)}<p>{sentence}</p>{/each}
        </section>
      </Fitted>
    {/if}
    <Fitted>
      <div class="choices">
        <VoteChart
          choices={texts.choices}
          counts={isOpen ? [] : (question.counts?.slice(-1) ?? [])}
          isNumbered
        />
      </div>
    </Fitted>
    <div class="status">
      <p class="text-soft">{isOpen ? slideText('vote') : t('findOut')}</p>
      {#if isOpen}<Turnout {...question.answered ?? { count: 0, of: 0 }} />{/if}
    </div>
  </div>
</RoundFrame>

<style>
  .prediction {
    --columns: minmax(0, 1fr) minmax(0, 1.9fr);
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.8em 1.2em;
  }
  .hasRule {
    grid-template-columns: var(--columns);
  }
  section {
    display: grid;
    gap: 0.6em;
    align-content: center;
    padding: 0.7em;
    border-radius: 0.5em;
    background: var(--accent-tint);
    font-size: var(--type-xl);
    font-weight: 680;
    letter-spacing: -0.01em;
    line-height: 1.22;
  }
  h2 {
    color: var(--accent);
    font-size: var(--type-xs);
    font-weight: 750;
  }
  .choices {
    display: grid;
    font-size: var(--type-xl);
  }
  .status {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: var(--columns);
    gap: inherit;
    align-items: center;
    font-size: var(--type-m);
  }
  .status p:only-child {
    grid-column: 1 / -1;
  }

  @media (orientation: portrait) {
    .hasRule {
      grid-template: minmax(0, 1fr) minmax(0, 2fr) auto / minmax(0, 1fr);
    }
  }
</style>
