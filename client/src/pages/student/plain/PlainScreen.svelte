<script lang="ts">
  import { isRevealed } from '#shared/round/phases.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import LookUp from '../frame/LookUp.svelte';
  import NextAct from '../frame/NextAct.svelte';
  import type { ScreenProps } from '../modes/mode.ts';
  import { plainResult, proposalForm } from '../node/cards.ts';
  import FreePlayQuestion from '../question/FreePlayQuestion.svelte';
  import QuestionCard from '../question/QuestionCard.svelte';
  import RoundPage from '../round/RoundPage.svelte';
  import { t } from '../messages.ts';
  import PlayScreen from './PlayScreen.svelte';

  /** Free play on a phone. Its requests stay open after the reveal, so a student can put the result away. */
  const { student, nodeView, onnode }: ScreenProps = $props();

  const { seat } = $derived(student);
  const view = $derived(student.round.on('plain'));
  const merge = $derived(student.foreground === 'merge' ? student.merging.open : null);
  const step = $derived(`${view?.number} ${view?.phase}`);
  const isWatching = $derived(view?.content.isWatching === true);
  let dismissed = $state('');
  const showsResult = $derived(
    view !== null && isRevealed(view.phase) && dismissed !== step && student.pastView.shown === null,
  );
</script>

{#if isWatching && student.foreground !== 'poll' && !student.ended}
  <LookUp text={t('lookUp.fiveNodes')} onslide={null} />
{:else}
  {#if seat.changedAct && !student.ended && !isWatching}
    <NextAct {nodeView} onseen={() => seat.seeAct()} />
  {/if}
  <RoundPage
    {student}
    {nodeView}
    {onnode}
    view={view ?? { phase: 'warm-up' }}
    hasRequests={view?.content.hasRequests === true}
  >
    {#snippet vote(question)}<QuestionCard {question} voting={student.voting} />{/snippet}
    {#snippet screen(inside)}
      {#if merge !== null}
        {#await proposalForm() then { default: ProposalForm }}
          {#key merge.number}<ProposalForm {student} {merge} />{/key}
        {:catch}
          <p role="alert">{common('loadFailed')}</p>
        {/await}
      {:else if view !== null && showsResult}
        {#await plainResult() then { default: ResultScreen }}
          <ResultScreen {student} {nodeView} {view}>
            {#snippet buttons()}
              <Button onclick={() => (dismissed = step)}>{t('backToCopy')}</Button>
              {@render inside()}
            {/snippet}
          </ResultScreen>
        {:catch}
          <p role="alert">{common('loadFailed')}</p>
        {/await}
      {:else}
        <FreePlayQuestion {student} />
        <div class={{ crowded: student.voting.question !== null }}>
          <PlayScreen {student} {nodeView} {inside} />
        </div>
      {/if}
    {/snippet}
  </RoundPage>
{/if}

<style>
  div {
    display: contents;
  }
  /* On a small phone, the folded vote takes the aim's place, so that the buttons stay in view. */
  @media (max-height: 37.5em) {
    .crowded > :global(* > h2) {
      display: none;
    }
  }
</style>
