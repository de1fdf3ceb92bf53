<script lang="ts">
  import type { Snippet } from 'svelte';
  import { scoresOf } from '#shared/boards/shop/costs.ts';
  import type { OwnShopView } from '#shared/boards/shop/model.ts';
  import type { ShopRequest } from '#shared/boards/shop/request.ts';
  import type { Trip } from '#shared/boards/shop/trip.ts';
  import ComparisonBoard from '#client/src/features/boards/shop/ComparisonBoard.svelte';
  import { t as shopText } from '#client/src/features/boards/shop/messages.ts';
  import { receiptHeadline } from '#client/src/features/boards/shop/receipt-text.ts';
  import Receipt from '#client/src/features/boards/shop/Receipt.svelte';
  import { changeHeadline, ownScoreText } from '#client/src/features/boards/shop/shop-text.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { narrate } from '#client/src/ui/narration.ts';
  import { t as studentText } from '../messages.ts';
  import { t as voteText } from '../question/messages.ts';
  import { t as roundText } from '../round/messages.ts';
  import RoundFrame from '../round/RoundFrame.svelte';
  import UndeliveredNotice from '../round/UndeliveredNotice.svelte';

  /** The receipt, and then the student's own design on the class's errands. */
  type Props = {
    readonly content: OwnShopView;
    readonly trip: Trip;
    /** Sent without an acknowledgement in time. */
    readonly unconfirmed?: readonly ShopRequest[];
    readonly inside: Snippet;
    readonly onclass: () => void;
  };
  const { content, trip, unconfirmed = [], inside, onclass }: Props = $props();

  const { design, receipt, comparison } = $derived(content);
  const missedErrands = $derived(
    unconfirmed.flatMap((request) => {
      if (request.kind !== 'errand' || request.trip !== trip.number) return [];
      const { feature } = request.order;
      return request.attempt > (content.errands[feature]?.attempts ?? 0)
        ? shopText(`feature.${feature}`)
        : [];
    }),
  );
  const missedDesign = $derived(
    unconfirmed.some(({ kind }) => kind !== 'errand') ? [roundText('undelivered.design')] : [],
  );
</script>

{#if comparison !== null}
  {const { harms, costs } = $derived(comparison)}
  {const { text: score, tone, detail } = $derived(ownScoreText(scoresOf(harms, costs), design, trip.design))}
  {const text = $derived(content.hasEarlierVote === true ? voteText('earlierVote') : score)}
  {const change = $derived(changeHeadline(harms, costs))}
  <RoundFrame
    isResult
    heading={change?.text ?? text}
    tone={change === null && tone === 'ok' ? tone : 'plain'}
  >
    <div class="comparison v-stack contained gap-1">
      <div {@attach narrate}>
        {#if change === null}
          <p>{detail} <b class="text-accent">{shopText('takeaway')}</b></p>
        {:else}
          <p>
            <b class="text-accent">{change.detail}</b>
            {text}
            {detail}
          </p>
        {/if}
      </div>
      <ComparisonBoard
        comparison={harms}
        {costs}
        design={design ?? trip.design}
        choosers={content.choosers}
      />
    </div>
    {#snippet buttons()}<Button onclick={onclass}>{studentText('myClass')}</Button>{/snippet}
  </RoundFrame>
{:else if receipt === null}
  <RoundFrame heading={shopText('replaying')} />
{:else}
  {const { text, tone } = $derived(receiptHeadline(receipt))}
  {const hasNoneArrived = $derived(receipt.length === 0 && missedErrands.length > 0)}
  <RoundFrame
    heading={hasNoneArrived ? roundText('undelivered.heading') : text}
    tone={tone === 'info' ? 'plain' : tone}
    buttons={inside}
    speaksStatus
  >
    <UndeliveredNotice requests={[...missedDesign, ...missedErrands]} />
    {#if !hasNoneArrived}
      <div><Receipt {receipt} {trip} reasons={content.reasons} /></div>
    {/if}
  </RoundFrame>
{/if}

<style>
  div {
    font-size: var(--text-fit-s);
  }
  .comparison {
    font-size: calc(0.95 * var(--text-fit-s));
    line-height: 1.2;
  }
</style>
