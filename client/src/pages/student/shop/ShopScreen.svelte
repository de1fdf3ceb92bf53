<script lang="ts">
  import { ShopRequest } from '#shared/boards/shop/request.ts';
  import { isRevealed } from '#shared/round/phases.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import type { ScreenProps } from '../modes/mode.ts';
  import { laterShopScreens } from '../node/cards.ts';
  import RoundFrame from '../round/RoundFrame.svelte';
  import RoundPage from '../round/RoundPage.svelte';
  import DesignScreen from './DesignScreen.svelte';
  import ErrandScreen from './ErrandScreen.svelte';
  import { t } from './messages.ts';
  import StoreCard from './StoreCard.svelte';

  /** The shop on a phone. Until the reveal, it shows only what its own node has answered. */
  const { student, nodeView, onnode, onclass }: ScreenProps = $props();

  const view = $derived(student.round.on('shop'));
  const hasBand = $derived(
    view !== null && view.content.trip !== null && view.phase !== 'design' && !isRevealed(view.phase),
  );
  const send = (request: object) => student.round.send(request);
</script>

<RoundPage
  {student}
  {nodeView}
  {onnode}
  {view}
  {hasBand}
  hasRequests={(view?.content.receipt?.length ?? 0) > 0}
>
  {#snippet vote(question)}
    {#await laterShopScreens() then { QuestionCard }}
      <QuestionCard {question} voting={student.voting} />
    {:catch}
      <p role="alert">{common('loadFailed')}</p>
    {/await}
  {/snippet}
  {#snippet screen(inside)}
    {#if view !== null}
      {const { phase, content } = $derived(view)}
      {const { trip } = $derived(content)}
      {#if phase === 'design'}
        <DesignScreen stored={content.draft} hasEarlierVote={content.hasEarlierVote} {send} />
      {:else if trip === null}
        <RoundFrame heading={t('lobby')} buttons={inside}>
          <p>{t('lobby.text')}</p>
          <StoreCard {nodeView} choice="cp" />
        </RoundFrame>
      {:else if isRevealed(phase)}
        {#await laterShopScreens() then { ResultScreen }}
          <ResultScreen
            {content}
            {trip}
            unconfirmed={student.round.undelivered(ShopRequest)}
            {inside}
            {onclass}
          />
        {:catch}
          <p role="alert">{common('loadFailed')}</p>
        {/await}
      {:else}
        {#key trip.number}
          <ErrandScreen {student} {nodeView} {view} {trip} {send} {inside} />
        {/key}
      {/if}
    {/if}
  {/snippet}
</RoundPage>
