<script lang="ts">
  import type { ContentOf } from '../../../../features/slides/content.ts';
  import Evidence from '../../../../features/slides/Evidence.svelte';
  import Picture from '../../../../features/slides/Picture.svelte';
  import { t } from '../../../../features/slides/messages.ts';
  import { narrate } from '../../../../ui/narration.ts';
  import { t as voteText } from '../../../student/question/messages.ts';
  import type { Playthrough } from '../playthrough.svelte.ts';
  import Lead from './Lead.svelte';
  import Term from './Term.svelte';

  /** The player's own verdict in place of a class's votes, or the term that names it. */
  type Props = {
    readonly play: Playthrough;
    readonly content: ContentOf<'result'>;
    readonly namesTerm: boolean;
  };
  const { play, content, namesTerm }: Props = $props();

  const { beat, question, goal, term, evidence, picture } = $derived(content);
  const vote = $derived(content.votes.at(-1));
  const verdict = $derived.by(() => {
    if (goal !== null) return goal.reached > 0 ? 'right' : 'wrong';
    if (vote === undefined || vote.voters === 0 || content.rightChoice === null) return 'neutral';
    return vote.right > 0 ? 'right' : 'wrong';
  });
  const mine = $derived.by(() => {
    const latest = play.voter.lesson.activity?.result;
    // Of an earlier question, the slide knows only the choice, or the range in which a number was counted.
    if (latest?.question === question.text) return latest.mine;
    return question.choices[vote?.counts.findIndex((count) => count > 0) ?? -1] ?? null;
  });
  /** The picture is of one run, so it is left out where the answer rests on several. */
  const scene = $derived(
    picture === undefined && (beat !== null || new Set(evidence.map(({ run }) => run)).size > 1)
      ? null
      : content.scene,
  );
  let hasPlayed = $state(false);
  /** The caption of a run that must play before the verdict. */
  const pending = $derived(hasPlayed ? null : (picture?.caption ?? null));
</script>

{#if beat === 'term' && term !== null && scene !== null}
  <Lead text={content.explanation} />
  <div data-area="picture"><Picture {scene} /></div>
  <div data-area="detail" {@attach narrate}><Term {term} /></div>
{:else if beat === 'term' && term !== null}
  <div class="term" {@attach narrate}>
    <Lead text={content.explanation} />
    <Term {term} />
  </div>
{:else}
  {#if pending !== null}
    <Lead text={pending} />
  {:else}
    <Lead
      text={goal === null || verdict === 'neutral'
        ? voteText(`verdict.${verdict}`)
        : voteText(`goalVerdict.${verdict}`)}
    >
      {#if picture === undefined}<p class="question" dir="auto">{question.text}</p>{/if}
      {#if mine !== null}<p class={['answer', verdict]}>{voteText('yourAnswer')}: <bdi>{mine}</bdi></p>{/if}
      {#if content.headline !== mine}
        <p class="answer">
          {#if verdict === 'wrong' && goal === null}{t('rightAnswer')}:{/if}
          <bdi>{content.headline}</bdi>
        </p>
      {/if}
    </Lead>
  {/if}
  {#if scene !== null}<div data-area="picture">
      <Picture {scene} onmotion={(isMoving) => (hasPlayed ||= !isMoving)} />
    </div>{/if}
  <div
    data-area="detail"
    style:visibility={pending === null ? null : 'hidden'}
    {@attach pending === null && narrate}
  >
    {#if picture?.caption}<p dir="auto">{picture.caption} <b>{picture.outcome}</b></p>{/if}
    {#if beat === null && evidence.length > 0}<Evidence lines={evidence} />{/if}
    {#if picture !== undefined}
      <details class="card">
        <summary class="text-strong">{t('why')}</summary>
        <p dir="auto">{content.explanation}</p>
      </details>
    {:else if content.explanation !== ''}
      <section class="card">
        <h3 class="eyebrow">{t('why')}</h3>
        <p dir="auto">{content.explanation}</p>
      </section>
    {/if}
    {#if (beat === null || picture !== undefined) && namesTerm && term !== null}<Term {term} />{/if}
  </div>
{/if}

<style>
  .term {
    display: grid;
    flex: 1;
    align-content: center;
    gap: var(--space-5);
    font-size: var(--type-m);
  }
  .answer {
    padding: 0.5em 0.8em;
    border-radius: var(--radius-m);
    background: var(--accent-tint);
  }
  bdi {
    font-weight: 700;
  }
  .right {
    background: var(--ok-tint);
    color: var(--ok);
  }
  .wrong {
    background: var(--fail-tint);
    color: var(--fail);
  }
  .question {
    color: var(--ink-soft);
    font-size: var(--type-s);
  }
  .card {
    padding: 0.6em 0.8em;
  }
</style>
