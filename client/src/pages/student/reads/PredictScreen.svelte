<script lang="ts">
  import { PREDICTIONS, type Prediction, type ReadsRequest } from '#shared/boards/reads/model.ts';
  import { t as readsText } from '#client/src/features/boards/reads/messages.ts';
  import { predictionTexts } from '#client/src/features/boards/reads/texts.ts';
  import type { SendFailure } from '#client/src/net/send-with-retry.ts';
  import { failureText } from '#client/src/text/refusals/refusal-text.ts';
  import Choices from '../question/Choices.svelte';
  import { t } from '../question/messages.ts';
  import RoundFrame from '../round/RoundFrame.svelte';

  type Props = {
    /** As the server has stored it. */
    readonly prediction: Prediction | null;
    readonly hasEarlierVote?: boolean | undefined;
    readonly send: (request: ReadsRequest) => Promise<SendFailure | null>;
  };
  const { prediction, hasEarlierVote = false, send }: Props = $props();

  let unsent = $state<Prediction | null>(null);
  let failure = $state<SendFailure | null>(null);
  const shown = $derived(unsent ?? prediction);
  const invitation = $derived(hasEarlierVote ? 'earlierVote.open' : 'choose');

  /** One request at a time, so that a retry cannot overwrite a later answer. */
  async function answer(index: number): Promise<void> {
    const isSending = unsent !== null;
    unsent = PREDICTIONS[index] ?? null;
    if (isSending) return;
    for (let sent = null; unsent !== null && sent !== unsent;) {
      sent = unsent;
      failure = await send({ kind: 'predict', prediction: sent });
    }
    unsent = null;
  }
</script>

<RoundFrame heading={readsText('predict.headline')}>
  <p class="text-s">{readsText('predict.detail')}</p>
  <Choices
    choices={predictionTexts()}
    mine={shown && PREDICTIONS.indexOf(shown)}
    isOpen
    onanswer={(index) => void answer(index)}
  />
  <p class="text-s text-soft" role="status">
    {failure === null
      ? t(unsent !== null ? 'sending' : prediction === null ? invitation : 'received')
      : failureText(failure)}
  </p>
</RoundFrame>
