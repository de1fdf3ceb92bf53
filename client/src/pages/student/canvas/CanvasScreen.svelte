<script lang="ts">
  import { untrack } from 'svelte';
  import { cellsIn } from '../../../../../shared/canvas/picture.ts';
  import { takesStrokes } from '../../../../../shared/canvas/round.ts';
  import Button from '../../../ui/Button.svelte';
  import LoadFailed from '../../../ui/LoadFailed.svelte';
  import { vibrate } from '../state/attention.ts';
  import type { ScreenProps } from '../modes/mode.ts';
  import Notices from '../frame/Notices.svelte';
  import { t } from './messages.ts';
  import LeadershipNotice from './node/LeadershipNotice.svelte';
  import { memoryOf } from './node/round-memory.ts';
  import { screenOf } from './phase-screens.ts';
  import RoundLine from './RoundLine.svelte';
  import VoteScreen from './VoteScreen.svelte';

  /** The shared canvas on a phone. It draws its own node's copy, and learns the rest only at the reveal. */
  const { student, nodeView, onnode }: ScreenProps = $props();

  const { view } = $derived(student.painting);
  const phase = $derived(view?.phase ?? 'lobby');
  const Screen = $derived(screenOf(student.pastView.shown === null ? phase : 'paint'));

  // The node's memory starts now, even if the first screen is a vote.
  untrack(() => memoryOf(student, nodeView));

  $effect(() => {
    if (takesStrokes(phase) || phase === 'reveal' || phase === 'merge') untrack(vibrate);
  });
</script>

{#snippet inside()}<Button tone="quiet" onclick={onnode}>{t('inside')}</Button>{/snippet}

<div class="page">
  <LeadershipNotice role={(student.seat.nodeView ?? nodeView).work.role} />
  <main class:concealed={view?.isHidden}>
    {#if student.ended}
      <Notices seat={student.seat} {nodeView} code={student.code} ended lookingAt={null} showsPace={false} />
    {/if}
    {#if view !== null && (!student.ended || view.results !== null)}
      <RoundLine {student} {nodeView} {view} />
      {#if student.foreground === 'poll' && student.voting.question !== null}
        <VoteScreen question={student.voting.question} voting={student.voting} />
      {:else if Screen === 'failed'}
        <LoadFailed />
      {:else}
        {#key view.picture.number}
          <Screen {student} {nodeView} {view} cells={cellsIn([nodeView.view], view.picture)} {inside} />
        {/key}
      {/if}
    {/if}
  </main>
</div>

<style>
  .page {
    position: relative;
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
