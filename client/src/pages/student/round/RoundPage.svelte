<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { isRevealed, takesRequests } from '#shared/round/phases.ts';
  import type { QuestionView } from '#client/src/text/questions.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Notices from '../frame/Notices.svelte';
  import type { ScreenProps } from '../modes/mode.ts';
  import { vibrate } from '../state/attention.ts';
  import { t } from './messages.ts';
  import type { RoundLineView } from './round-line-text.ts';
  import RoundLine from './RoundLine.svelte';
  import SlowMotionButton from './SlowMotionButton.svelte';

  /** A round on a phone: an open vote, or else the board's screen. */
  type Props = Omit<ScreenProps, 'onclass'> & {
    readonly view: RoundLineView | null;
    /** The student has sent requests in this round, from whichever node. */
    readonly hasRequests: boolean;
    /** The board's screen has a band, which takes the place of the round's name and phase. */
    readonly hasBand?: boolean;
    readonly vote: Snippet<[QuestionView]>;
    /** Gets the buttons that every board has, such as "Inside your node". */
    readonly screen: Snippet<[Snippet]>;
  };
  const { student, nodeView, onnode, view, hasRequests, hasBand = false, vote, screen }: Props = $props();

  const phase = $derived(view?.phase ?? 'lobby');
  const question = $derived(student.foreground === 'poll' ? student.voting.question : null);
  const namesRound = $derived(question === null ? !hasBand : student.seat.part?.isOutsideRound !== true);

  // Free play also shows before the server has named the activity, which may be a lesson.
  const isRound = $derived(student.playing !== null);
  $effect(() => {
    if (!isRound) return;
    const isStudentsTurn = takesRequests(phase) || ['design', 'reveal', 'merge'].includes(phase);
    // The band has a vibration of its own for the cut.
    if (isStudentsTurn && phase !== 'paint') untrack(vibrate);
  });
</script>

{#snippet inside()}
  {#if phase === 'reveal' && hasRequests}<SlowMotionButton {student} />{/if}
  <Button tone="quiet" onclick={onnode}>{t('inside')}</Button>
{/snippet}

<div class="page">
  <main class={{ concealed: view?.isHidden }}>
    {#if student.ended}
      <Notices seat={student.seat} {nodeView} code={student.code} ended />
    {/if}
    {#if view !== null && (!student.ended || isRevealed(phase))}
      {#if namesRound}<RoundLine {student} {view} />{/if}
      {#if question === null}
        {@render screen(inside)}
      {:else}
        {@render vote(question)}
      {/if}
    {/if}
  </main>
</div>

<style>
  .page {
    display: flex;
    flex: 1;
    justify-content: center;
  }
  main {
    --gap: min(8px, 1vh);
    display: flex;
    flex-direction: column;
    gap: 3px;
    width: 100%;
    min-width: 0;
    max-width: 32rem;
    padding: var(--gap) 12px max(var(--gap), env(safe-area-inset-bottom));
  }
  @media (min-aspect-ratio: 5/4) {
    main {
      max-width: 64rem;
    }
  }
  .concealed :global([data-cell]) {
    display: none;
  }
</style>
