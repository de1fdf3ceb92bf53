<script lang="ts">
  import { locationOf } from '../../../../../shared/classroom/recording-id.ts';
  import type { ActResult } from '../../../../../shared/wire/act-result.ts';
  import type { PastQuestion } from '../../../../../shared/wire/past-question.ts';
  import { withPredictionTexts } from '../../../features/canvas/prediction/texts.ts';
  import { voteTexts } from '../../../features/canvas/vote-texts.ts';
  import Results from '../../../features/results/Results.svelte';
  import { t as resultsText } from '../../../features/results/messages.ts';
  import { answerText, happenedIn, decidingRequestText } from '../../../text/questions.ts';
  import { fetchQuestions } from '../../../net/questions.ts';
  import Button from '../../../ui/Button.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import { check, x } from '../../../ui/icons.ts';
  import { SeatToken } from '../token.ts';
  import { t } from './messages.ts';
  import { verdictOf } from './result.ts';

  /** This student's answers in the class so far, act by act, with what happened and why. */
  type Props = {
    readonly code: string;
    /** Makes the list a section of a longer page, which is left out when there is nothing to list. */
    readonly title?: string;
    /** The results of the acts that were played. Each act's answers are listed below its result. */
    readonly acts?: readonly (readonly ActResult[])[];
  };
  let { code, title, acts = [] }: Props = $props();

  let request = $derived(load(code));
  const results = $derived(acts.flat());
  const hasSeveralReplays = $derived(results.length > 1 || (results[0]?.clusters ?? 1) > 1);

  async function load(classCode: string): Promise<readonly PastQuestion[]> {
    const token = new SeatToken(classCode, location.search).value;
    const questions = token === null ? [] : await fetchQuestions(classCode, token);
    return questions.map((question) =>
      question.about === undefined
        ? withPredictionTexts(question)
        : { ...question, ...voteTexts(question.about) },
    );
  }

  /** Both votes, or one where the student did not change their mind. */
  function answersOf(question: PastQuestion): string {
    const votes = (question.mine ?? []).filter((answer) => answer !== null);
    return [...new Set(votes)].map((answer) => answerText(question, answer)).join(' → ');
  }
</script>

{#snippet list(questions: readonly PastQuestion[])}
  {#if questions.length > 0}
    <ol>
      {#each questions as question (question.number)}
        {@const verdict = verdictOf(question)}
        {@const answers = answersOf(question)}
        {@const happened = happenedIn(question)}
        <li class={verdict}>
          {#if verdict !== 'neutral'}
            <p class="mark">
              <Icon path={verdict === 'right' ? check : x} size={18} />{t(`mark.${verdict}`)}
            </p>
          {/if}
          <p class="text" dir="auto">{question.text}</p>
          {#if answers !== ''}
            <p><b>{t('label.yourAnswer')}</b> <bdi>{answers}</bdi></p>
          {:else if question.kind !== 'goal'}
            <p>{t('didNotVote')}</p>
          {/if}
          {#if happened !== null}
            <p><b>{t('label.answer')}</b> <bdi>{happened}</bdi></p>
          {:else if question.gradable}
            <p>{t('pending')}</p>
          {/if}
          {#if question.by !== null || question.why !== null}
            <details>
              <summary>{t('why')}</summary>
              {#if question.by !== null}<p>{decidingRequestText(question.by)}</p>{/if}
              {#if question.why !== null}<p dir="auto">{question.why}</p>{/if}
            </details>
          {/if}
        </li>
      {/each}
    </ol>
  {/if}
{/snippet}

{#snippet byAct(questions: readonly PastQuestion[])}
  {@const firsts = questions.filter((one) => one === questions.find(({ act }) => act === one.act))}
  {#each firsts as { act, lessonTitle } (act)}
    {#if !results.some(({ recording }) => locationOf(recording).act === act)}
      {#if firsts.length > 1 || results.length > 0}
        <h3 class="act">
          {lessonTitle === null
            ? resultsText('act', { number: act })
            : resultsText('titledAct', { number: act, title: lessonTitle })}
        </h3>
      {/if}
      {@render list(questions.filter((question) => question.act === act))}
    {/if}
  {/each}
  {#if results.length > 0}
    <Results {acts} links={hasSeveralReplays}>
      {#snippet details(act: number)}{@render list(
          questions.filter((question) => question.act === act),
        )}{/snippet}
    </Results>
  {/if}
{/snippet}

{#await request}
  {#if title === undefined}<p>{t('loading')}</p>{/if}
{:then questions}
  {#if questions.length > 0}
    {@const graded = questions.filter(
      ({ isRight, isSuperseded }) => isRight !== null && isSuperseded !== true,
    )}
    <section aria-label={title}>
      {#if title !== undefined}<h3>{title}</h3>{/if}
      {#if graded.length > 0}
        <p class="score">
          {t('score', { right: graded.filter(({ isRight }) => isRight).length, total: graded.length })}
        </p>
      {/if}
      {@render byAct(questions)}
    </section>
  {:else if title === undefined}
    <p>{t('none')}</p>
  {:else}
    {@render byAct([])}
  {/if}
{:catch}
  <p role="alert">{t('loadFailed')}</p>
  <Button onclick={() => (request = load(code))}>{t('retry')}</Button>
  {@render byAct([])}
{/await}

<style>
  section {
    width: 100%;
    margin-block: var(--space-3);
    text-align: start;
  }
  h3 {
    font-size: var(--text-m);
  }
  .act {
    margin-top: var(--space-3);
  }
  .score {
    font-weight: 700;
  }
  ol {
    display: grid;
    gap: var(--space-3);
    margin-top: var(--space-2);
  }
  li {
    --verdict: var(--line-strong);
    display: grid;
    gap: var(--space-1);
    padding: var(--space-1) 0 var(--space-1) var(--space-3);
    border-left: 4px solid var(--verdict);
    font-size: var(--text-s);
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
    align-items: center;
    gap: var(--space-1);
    color: var(--verdict);
    font-weight: 700;
  }
  .text {
    color: var(--ink);
    font-weight: 700;
  }
  summary {
    padding: var(--space-2) 0;
    font-weight: 650;
  }
</style>
