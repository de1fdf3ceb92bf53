<script lang="ts">
  import { untrack } from 'svelte';
  import { cellsIn } from '../../../../../shared/boards/canvas/picture.ts';
  import LoadFailed from '../../../ui/LoadFailed.svelte';
  import type { ScreenProps } from '../modes/mode.ts';
  import RoundPage from '../round/RoundPage.svelte';
  import LeadershipNotice from './node/LeadershipNotice.svelte';
  import { memoryOf } from './node/round-memory.ts';
  import { screenOf } from './phase-screens.ts';
  import VoteScreen from './VoteScreen.svelte';

  /** The shared canvas on a phone. It draws its own node's copy, and learns the rest only at the reveal. */
  const { student, nodeView, onnode }: ScreenProps = $props();

  const { view } = $derived(student.painting);
  const Screen = $derived(screenOf(student.pastView.shown === null ? (view?.phase ?? 'lobby') : 'paint'));

  // The node's memory starts now, even if the first screen is a vote.
  untrack(() => memoryOf(student, nodeView));
</script>

<RoundPage {student} {nodeView} {onnode} {view}>
  {#snippet overlay()}<LeadershipNotice role={(student.seat.nodeView ?? nodeView).work.role} />{/snippet}
  {#snippet vote(question)}<VoteScreen {question} voting={student.voting} />{/snippet}
  {#snippet screen(inside)}
    {#if Screen === 'failed'}
      <LoadFailed />
    {:else if view !== null}
      {#key view.picture.number}
        <Screen {student} {nodeView} {view} cells={cellsIn([nodeView.view], view.picture)} {inside} />
      {/key}
    {/if}
  {/snippet}
</RoundPage>
