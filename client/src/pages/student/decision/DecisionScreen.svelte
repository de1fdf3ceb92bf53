<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { pointsText, teamTitle } from '#client/src/features/decisions/team-text.ts';
  import { spokenDecision } from '#client/src/text/decisions.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { announce } from '#client/src/ui/announce.svelte.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import ExplainButton from '../explain/ExplainButton.svelte';
  import LessonNode from '../lesson/LessonNode.svelte';
  import { showTopOfPage, vibrate } from '../state/attention.ts';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import DecisionCard from './DecisionCard.svelte';
  import RoundReport from './RoundReport.svelte';
  import { DecisionSender } from './decision-sender.svelte.ts';
  import { moveSentence, spokenRound } from './spoken.ts';
  import { t } from './messages.ts';

  /** A phone whose student makes the node's decisions. Where it has little to say, it is a strip above the usual page. */
  type Props = {
    readonly student: StudentState;
    readonly node: string;
    /** Says whether it needs the whole page. */
    readonly oncover: (covers: boolean) => void;
  };
  let { student, node, oncover }: Props = $props();

  const { turns, lesson } = $derived(student);
  // svelte-ignore state_referenced_locally
  const sender = new DecisionSender(student.turns);
  const { turn } = $derived(turns);
  const open = $derived(turn?.open ?? null);
  const isAsking = $derived(student.foreground === 'poll' || student.voting.openQuestion !== null);
  const step = $derived(lesson.activity?.step);
  const isAtStage = $derived(student.foreground === 'lesson' && step?.isReview !== true);
  const stage = $derived(isAtStage && !isAsking ? (turn?.stage ?? null) : null);
  const [latest, ...earlier] = $derived([...turns.rounds].reverse());
  let hasRejoinFailed = $state(false);
  let isRejoining = false;

  $effect(() => oncover(open !== null || stage !== null));
  onDestroy(() => {
    oncover(false);
    sender.stop();
  });

  const openId = $derived(open?.id);
  $effect(() => {
    void openId;
    untrack(() => {
      sender.observe(open);
      if (open === null) return;
      showTopOfPage();
      vibrate();
    });
  });

  const caption = $derived(lesson.activity?.caption ?? null);
  $effect(() => {
    void caption;
    untrack(() => (sender.problem = null));
  });

  const made = $derived(turn?.made.map(moveSentence) ?? []);
  const points = $derived(turns.rounds.flatMap(({ team }) => team.score.points ?? []));

  // One announcement replaces another, so a move's outcome and the next card are said together.
  const outcome = $derived(made[0]);
  let announcedOutcome = untrack(() => outcome);
  $effect(() => {
    void openId;
    const news = outcome === undefined || outcome === announcedOutcome ? [] : [outcome];
    announcedOutcome = outcome;
    untrack(() => {
      if (open !== null) announce([...news, spokenDecision(open, node)].join(' '), 'assertive');
      else if (turn?.isSittingOut === true) announce(`${t('sittingOut')} ${t('sittingOutText')}`);
      else if (news.length > 0) announce(news.join(' '));
    });
  });

  const debrief = $derived(stage === 'debrief' && latest !== undefined ? spokenRound(latest) : null);
  $effect(() => {
    if (debrief !== null) untrack(() => announce(debrief));
  });

  async function rejoin(): Promise<void> {
    if (turn?.isSittingOut !== true || isRejoining) return;
    isRejoining = true;
    sender.problem = null;
    hasRejoinFailed = !(await turns.connection.request('rejoin', {})).ok;
    isRejoining = false;
  }
</script>

<svelte:window onpointerup={rejoin} onkeydown={rejoin} />

{#snippet sittingOut()}
  <section class="card notice">
    <p><b>{t('sittingOut')}</b> {t('sittingOutText')}</p>
    {#if hasRejoinFailed}<p role="alert">{t('rejoinFailed')}</p>{/if}
    <Button size="l" tone="primary" wide onclick={rejoin}>{t('rejoin')}</Button>
  </section>
{/snippet}

{#snippet explain()}
  {#if step?.explanation}
    {#key step.slide}<ExplainButton explanation={step.explanation} />{/key}
  {/if}
{/snippet}

{#snippet status()}
  {#if turn?.isSittingOut === true}
    {@render sittingOut()}
  {:else if sender.problem !== null}
    <p class="card notice" role="status">{t(`problem.${sender.problem}`)}</p>
  {/if}
{/snippet}

{#if turn !== null && open !== null}
  {#key open.id}<DecisionCard {node} {open} {turn} since={turns.receivedAt} {sender} />{/key}
{:else if stage === 'debrief'}
  <main>
    {#if turn?.isSittingOut === true}{@render sittingOut()}{/if}
    <p class="label">
      <span>{teamTitle(student.seat.part?.cluster ?? 1)}</span>
      {#if points.length > 1}
        <span>
          {t('total', { points: pointsText(points.reduce((sum, one) => sum + one)) })}
        </span>
      {/if}
    </p>
    <h2><LessonText text={latest?.label ?? t('yourMoves')} /></h2>
    {#if latest === undefined}<p>{t('loading')}</p>{:else}<RoundReport round={latest} />{/if}
    {#each earlier as round, i (i)}
      <details>
        <summary><LessonText text={round.label} inline /></summary>
        <RoundReport {round} />
      </details>
    {/each}
    {@render explain()}
  </main>
{:else if stage !== null}
  <main>
    {@render status()}
    <h2>{stage === 'played' ? t('played') : t('ready')}</h2>
    {#if stage === 'playing'}
      <p class="soft">
        {turn?.isWaiting === true ? t('waiting') : t('readyText')}
      </p>
    {/if}
    {#if caption !== null}
      <p><LessonText text={caption} /></p>
    {/if}
    {#if step?.nodeSince != null && lesson.activity !== null && student.seat.nodeView !== null}
      <LessonNode {lesson} activity={lesson.activity} nodeView={student.seat.nodeView} />
    {/if}
    {#if made.length > 0}
      <section class="card">
        <h3 class="eyebrow">{t('yourMoves')}</h3>
        {#each made as text, i (i)}
          <p class={{ soft: i > 0 }}><LessonText {text} inline /></p>
        {/each}
      </section>
    {/if}
    {@render explain()}
  </main>
{:else if !isAsking}
  <aside aria-label={t('yourMoves')}>
    {@render status()}
    {#if lesson.activity?.allowsFreePlay !== false}
      {#if turn?.isWaiting === true}<p class="card notice" role="status">{t('waiting')}</p>{/if}
      {#if made.length > 0}
        <details class="card">
          <summary><LessonText text={outcome ?? ''} inline /></summary>
          {#each made.slice(1) as text, i (i)}
            <p class="soft"><LessonText {text} inline /></p>
          {/each}
        </details>
      {/if}
    {/if}
  </aside>
{/if}

<style>
  main,
  aside {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--space-3);
    width: 100%;
    max-width: 36rem;
    margin: 0 auto;
    overflow-wrap: anywhere;
  }
  main {
    flex: 1;
    padding: var(--space-5) var(--space-4);
  }
  aside {
    padding-inline: var(--space-3);
  }
  aside > :global(:first-child) {
    margin-top: var(--space-3);
  }
  h2 {
    font-size: var(--text-2xl);
    font-weight: 800;
    line-height: 1.15;
  }
  .label {
    display: flex;
    justify-content: space-between;
    color: var(--accent);
    font-weight: 750;
  }
  .soft {
    color: var(--ink-soft);
  }
  .notice {
    display: grid;
    gap: var(--space-3);
    border-color: var(--info);
    background: var(--info-tint);
  }
  summary {
    padding-block: var(--space-3);
    font-weight: 650;
  }
  details.card {
    padding-block: 0;
  }
  details.card p:last-child {
    padding-bottom: var(--space-3);
  }
  @media (max-height: 42rem) {
    main {
      gap: var(--space-2);
      padding-top: var(--space-3);
    }
    h2 {
      font-size: var(--text-xl);
    }
  }
</style>
