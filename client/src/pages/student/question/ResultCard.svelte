<script lang="ts">
  import Icon from '#client/src/ui/Icon.svelte';
  import { check, x } from '#client/src/ui/icons.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from './messages.ts';
  import { verdictOf, type QuestionResult } from './result.ts';

  /** A graded question: the student's verdict, then the answer, term and explanation that everybody gets. */
  type Props = {
    readonly result: QuestionResult;
    /** False for a goal. */
    readonly takesVotes: boolean;
    /** Which answer counts, if that is not obvious. */
    readonly markNote: string;
  };
  let { result, takesVotes, markNote }: Props = $props();

  const verdict = $derived(verdictOf(result));
</script>

<section class={['v-stack contained gap-3 break-anywhere', verdict]} aria-labelledby="verdict">
  <div class="strip v-stack contained gap-1">
    <h2 class="h-stack text-l" id="verdict">
      {#if verdict !== 'neutral'}
        <span class="mark centered"><Icon path={verdict === 'right' ? check : x} size={18} /></span>
      {/if}
      {takesVotes || verdict === 'neutral' ? t(`verdict.${verdict}`) : t(`goalVerdict.${verdict}`)}
    </h2>
    {#if result.mine !== null}
      <p class="text-s">
        {t('label.yourAnswer')} <bdi><LessonText text={result.mine} inline /></bdi>
      </p>
    {:else if takesVotes}
      <p class="text-s">{t('didNotVote')}</p>
    {/if}
    {#if result.answer !== undefined}
      <p class="text-s">
        {t('label.rightAnswer')} <bdi class="answer"><LessonText text={result.answer} inline /></bdi>
      </p>
    {/if}
  </div>
  {#if markNote !== ''}<p class="text-strong">{markNote}</p>{/if}
  <p class="question text-s text-soft"><LessonText text={result.question} /></p>
  {#if result.headline !== result.answer}
    <p class="headline"><LessonText text={result.headline} /></p>
  {/if}
  {#if result.changed}<p class="changed tint-info text-s">{t('changed')}</p>{/if}
  {#if result.term !== null}
    <dl class="card v-stack gap-1">
      <dt class="text-l text-accent"><LessonText text={result.term.name} /></dt>
      <dd><LessonText text={result.term.definition} /></dd>
    </dl>
  {/if}
  {#if result.explanation !== ''}
    <div class="card v-stack gap-1">
      <h3 class="eyebrow">{t('why')}</h3>
      <p><LessonText text={result.explanation} /></p>
    </div>
  {/if}
</section>

<style>
  section {
    --verdict: var(--ink);
    --tint: var(--sunken);
  }
  .right {
    --verdict: var(--ok);
    --tint: var(--ok-tint);
  }
  .wrong {
    --verdict: var(--fail);
    --tint: var(--fail-tint);
  }
  .strip {
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--tint);
  }
  h2 {
    color: var(--verdict);
    font-weight: 800;
  }
  /* A filled disc or an outlined square: the two differ in shape as well as in colour. */
  .mark {
    flex: none;
    width: 1.625rem;
    height: 1.625rem;
    border: 2px solid var(--verdict);
    border-radius: var(--radius-s);
  }
  .right .mark {
    border-radius: var(--radius-pill);
    background: var(--verdict);
    color: var(--on-ink);
    animation: pop var(--gentle) ease-out;
  }
  .headline {
    font-size: var(--text-l);
    font-weight: 750;
    line-height: 1.25;
  }
  bdi {
    color: var(--verdict);
    font-weight: 650;
  }
  .answer {
    color: var(--ok);
  }
  .changed {
    padding: var(--space-2) var(--space-3);
    border-left: 4px solid var(--info);
  }
  .card {
    padding: var(--space-3) var(--space-4);
  }
  dt {
    font-weight: 750;
    line-height: 1.25;
  }
  @keyframes pop {
    from {
      transform: scale(0.4);
    }
  }
</style>
