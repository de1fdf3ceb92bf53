<script lang="ts">
  import type { Snippet } from 'svelte';
  import { rightPredictionOf, type OwnReadsView, type ReadsRequest } from '#shared/boards/reads/model.ts';
  import { t } from '#client/src/features/boards/reads/messages.ts';
  import OwnReads from '#client/src/features/boards/reads/OwnReads.svelte';
  import { ownHeadline, resultHeadline } from '#client/src/features/boards/reads/texts.ts';
  import Why from '#client/src/features/boards/review/Why.svelte';
  import { t as voteText } from '../question/messages.ts';
  import { t as roundText } from '../round/messages.ts';
  import RoundFrame from '../round/RoundFrame.svelte';
  import UndeliveredNotice from '../round/UndeliveredNotice.svelte';
  import { t as readsText } from './messages.ts';

  type Props = {
    readonly result: NonNullable<OwnReadsView['result']>;
    readonly undelivered?: readonly ReadsRequest[];
    readonly hasEarlierVote?: boolean | undefined;
    readonly inside: Snippet;
  };
  const { result, undelivered = [], hasEarlierVote = false, inside }: Props = $props();

  const own = $derived(ownHeadline(result));
  const right = $derived(rightPredictionOf(result.summary));
  const hasNoneArrived = $derived(
    undelivered.some((request) => request.kind === 'read' && request.stage === 'cut') &&
      !result.reads.some(([stage]) => stage === 'cut'),
  );

  function nameOf(request: ReadsRequest): string {
    return request.kind === 'read' ? readsText(`ask.${request.choice}`) : roundText('undelivered.prediction');
  }
</script>

<RoundFrame
  heading={hasNoneArrived ? roundText('undelivered.heading') : own.text}
  tone={own.tone}
  buttons={inside}
  speaksStatus
>
  <UndeliveredNotice requests={undelivered.map(nameOf)} />
  {#if right !== null && result.prediction !== null}
    <p class="text-s text-strong">{t(result.prediction === right ? 'own.right' : 'own.wrong')}</p>
  {:else if hasEarlierVote}
    <p class="text-s">{voteText('earlierVote')}</p>
  {/if}
  {#if result.reads.length > 0}<OwnReads {result} summary={result.summary} />{/if}
  {#if !hasNoneArrived}
    <div class="text-s"><Why reasons={result.reasons} /></div>
  {/if}
  <p class="text-s"><b>{t('wholeClass')}</b><br />{resultHeadline(result.summary).text}</p>
  <p class="callout tint-accent text-s">{t('takeaway')}</p>
</RoundFrame>
