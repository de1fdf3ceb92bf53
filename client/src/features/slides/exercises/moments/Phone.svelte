<script lang="ts">
  import type { MomentsOutcome, MomentsTask } from '#shared/teaching/exercises/moments.ts';
  import {
    answerOf,
    IMPOSSIBLE,
    moveMoment,
    placementOf,
    type Placement,
  } from '#shared/teaching/exercises/placement.ts';
  import { clamp } from '#client/src/diagrams/base/geometry.ts';
  import Button from '#client/src/ui/Button.svelte';
  import type { AnswerProps } from '../answer-props.ts';
  import Board from './Board.svelte';
  import { t } from './messages.ts';

  type Props = AnswerProps & {
    readonly task: MomentsTask;
    readonly outcome: MomentsOutcome | null;
  };
  const { task, answer, outcome, onanswer, ondraft }: Props = $props();

  let draft = $state.raw<Placement | null>(null);

  const { requests } = $derived(task);
  // A program may have answered for this student, with moments outside their bars.
  const sent = $derived(
    placementOf(requests, answer)?.map((slot, i) =>
      clamp(slot, requests[i]?.from ?? slot, requests[i]?.until ?? slot),
    ) ?? null,
  );
  const placement = $derived(draft ?? sent ?? requests.map(({ from }) => from + 1));
  const isSent = $derived(sent?.join() === placement.join());
  const isImpossible = $derived(answer?.[0] === IMPOSSIBLE);
  const isDraft = $derived(draft !== null && !isSent && !isImpossible);

  $effect(() => (isDraft ? ondraft() : undefined));
</script>

<div class="v-stack contained">
  {#if outcome === null}
    <Board
      {requests}
      {placement}
      onmove={(index, slot) => (draft = moveMoment(requests, placement, index, slot))}
    />
    <p class="text-s text-soft" aria-live="polite">
      {#if sent === null || isSent}
        {t('instruction')}
      {:else}
        <strong class="text-info">
          {t('unsent')}
        </strong>
      {/if}
    </p>
    <div class="buttons v-stack contained">
      <Button
        tone={isSent ? 'primary' : 'plain'}
        aria-pressed={isSent}
        onclick={() => onanswer(answerOf(placement))}
      >
        {t('send')}
      </Button>
      <Button
        tone={isImpossible ? 'primary' : 'plain'}
        aria-pressed={isImpossible}
        onclick={() => onanswer([IMPOSSIBLE])}
      >
        {t('impossible')}
      </Button>
    </div>
  {:else if outcome.isPossible && outcome.isMisplaced && sent !== null}
    <p class="text-s text-soft">{t('own')}</p>
    <Board {requests} placement={sent} />
    <p class="text-s text-soft">{t('solution')}</p>
    <Board {requests} placement={outcome.solution} />
  {:else}
    <p class="text-s text-soft">{outcome.isPossible ? t('solution') : t('noSolution')}</p>
    <Board {requests} placement={sent ?? outcome.solution} />
  {/if}
</div>

<style>
  .buttons {
    grid-template-columns: 1fr 1fr;
  }
</style>
