<script lang="ts">
  import { CHOICES, READS_MAX, ReadsRequest, stageOf } from '#shared/boards/reads/model.ts';
  import { takesRequests } from '#shared/round/phases.ts';
  import type { ScreenProps } from '../modes/mode.ts';
  import QuestionCard from '../question/QuestionCard.svelte';
  import Band from '../round/band/Band.svelte';
  import { currentSituation } from '../round/band/current-situation.ts';
  import NodeCard from '../node/card/NodeCard.svelte';
  import RoundFrame from '../round/RoundFrame.svelte';
  import RoundPage from '../round/RoundPage.svelte';
  import { t } from './messages.ts';
  import PredictScreen from './PredictScreen.svelte';
  import ReadButton from './ReadButton.svelte';
  import ResultScreen from './ResultScreen.svelte';

  const { student, nodeView, onnode }: ScreenProps = $props();

  const view = $derived(student.round.on('reads'));
  const send = (request: object) => student.round.send(request);
  const undelivered = $derived(
    student.round.undelivered(ReadsRequest).filter((request) => !hasArrived(request)),
  );

  function hasArrived(request: ReadsRequest): boolean {
    if (request.kind === 'predict') return request.prediction === view?.content.prediction;
    return request.stage === 'cut' && request.number <= (view?.content.sent[request.choice].length ?? 0);
  }
</script>

<RoundPage
  {student}
  {nodeView}
  {onnode}
  {view}
  hasBand={view?.content.result === null && view.phase !== 'predict'}
  hasRequests={(view?.content.result?.reads.length ?? 0) > 0}
>
  {#snippet vote(question)}<QuestionCard {question} voting={student.voting} />{/snippet}
  {#snippet screen(inside)}
    {#if view !== null}
      {const { phase, number, content } = $derived(view)}
      {#if content.result !== null}
        <ResultScreen
          result={content.result}
          hasEarlierVote={content.hasEarlierVote}
          {undelivered}
          {inside}
        />
      {:else if phase === 'predict'}
        <PredictScreen prediction={content.prediction} hasEarlierVote={content.hasEarlierVote} {send} />
      {:else}
        {const left = $derived(READS_MAX - content.sent.own.length - content.sent.majority.length)}
        {const isOpen = $derived(takesRequests(phase))}
        {const task = $derived(
          phase === 'lobby' ? 'lobby' : !isOpen ? 'closed' : left > 0 ? 'open' : 'spent',
        )}
        {const situation = $derived(currentSituation(student, nodeView, view))}
        <RoundFrame tapKey={phase} buttons={inside}>
          {#snippet heading()}
            <Band {student} {view} {situation} task={t(`heading.${task}`)} whenBlocked={t('blocked')} />
          {/snippet}
          <p class="text-s">{t('aim')}</p>
          <p class="text-s text-strong" style:visibility={isOpen ? null : 'hidden'}>{t('left', { left })}</p>
          <div>
            {#each CHOICES as choice (`${number} ${stageOf(phase)} ${choice}`)}
              <ReadButton
                {choice}
                stage={stageOf(phase)}
                sent={content.sent[choice]}
                isOpen={isOpen && left > 0}
                {nodeView}
                {send}
              />
            {/each}
          </div>
          <NodeCard {nodeView} afterCut={situation.afterCut} />
        </RoundFrame>
      {/if}
    {/if}
  {/snippet}
</RoundPage>

<style>
  div {
    display: grid;
    flex: 1;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 8rem), 1fr));
    gap: 8px;
  }
</style>
