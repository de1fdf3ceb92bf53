<script lang="ts">
  import { rivalName } from '#client/src/features/boards/canvas/merge/rival-name.ts';
  import type { SendFailure } from '#client/src/net/send-with-retry.ts';
  import { isolate } from '#shared/text/lists.ts';
  import { failureText } from '#client/src/text/refusals/refusal-text.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import RoundFrame from '../../round/RoundFrame.svelte';
  import { shortName } from '../short-name.ts';
  import Card from './Card.svelte';
  import ChoiceButtons from './ChoiceButtons.svelte';
  import type { MergeProps } from './merge-props.ts';
  import MergePicture from './MergePicture.svelte';
  import { t } from './messages.ts';
  import { timingText, waitingText, type OwnPair } from './pair-text.ts';

  /** The pair's cell, what the nodes recorded, and a button for each painter. */
  const { student, view, cells, merge, pair }: MergeProps & { readonly pair: OwnPair } = $props();

  const { own, others, rivals, cell } = $derived(pair);
  const onlyRival = $derived(others.length === 1 ? others[0] : undefined);
  const heading = $derived(
    onlyRival === undefined
      ? t('pair.more', { count: rivals.length })
      : t('pair.two', { name: isolate(rivalName(onlyRival)) }),
  );
  /** The latest tap, until the server has answered. */
  let unsent = $state<string | null>(null);
  let failure = $state.raw<SendFailure | null>(null);

  /** One request at a time, so that a retry cannot overtake a change of mind. */
  async function choose(keep: string): Promise<void> {
    const isSending = unsent !== null;
    unsent = keep;
    if (isSending) return;
    const target = { picture: view.picture.number, cell };
    for (let sent: string | null = null; sent !== unsent;) {
      sent = unsent;
      failure = await student.painting.send('merge-cell', { ...target, keep: sent });
    }
    unsent = null;
  }
</script>

<RoundFrame {heading}>
  {#snippet picture()}<MergePicture {student} {view} {cells} {cell} />{/snippet}
  <Card>
    {#each others as rival (rival.value)}
      <p><Sentence parts={timingText(own, rival)} /></p>
    {/each}
    {#if onlyRival !== undefined}<p class="aside text-soft">{t('unheard')}</p>{/if}
  </Card>
  <ChoiceButtons
    options={[own, ...others].map((rival) => ({
      value: rival.value,
      group: rival.group,
      label:
        rival === own ? t.parts('keep.mine') : t.parts('keep.theirs', { name: shortName(rivalName(rival)) }),
    }))}
    chosen={unsent ?? own.choice}
    onchoose={choose}
  />
  <p class="status text-soft" role="status">
    {#if unsent !== null}
      {t('status.sending')}
    {:else if failure !== null}
      {failureText(failure)}
    {:else if merge.isCut}
      {t('status.cut')}
    {:else}
      <Sentence parts={waitingText(pair)} />
    {/if}
  </p>
</RoundFrame>

<style>
  .aside {
    font-size: var(--type-s);
  }
  @media (max-height: 400px) {
    .aside {
      display: none;
    }
  }
  /* Two lines are reserved, so that the buttons stay where they are when the rival chooses. */
  .status {
    min-height: 2.6em;
    font-size: min(0.9375rem, max(0.72rem, 4.2vw));
    text-align: center;
  }
  .status :global(strong) {
    color: var(--accent);
  }
</style>
