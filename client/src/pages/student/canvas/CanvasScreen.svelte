<script lang="ts">
  import { cellsIn } from '#shared/boards/canvas/picture.ts';
  import { isRevealed } from '#shared/round/phases.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import LoadFailed from '#client/src/ui/LoadFailed.svelte';
  import type { ScreenProps } from '../modes/mode.ts';
  import RoundPage from '../round/RoundPage.svelte';
  import { canvasVote, spokenPicture } from '../node/cards.ts';
  import { screenOf } from './phase-screens.ts';
  import type { PhaseScreen } from './screen.ts';

  /** The shared canvas on a phone. It draws its own node's copy, and learns the rest only at the reveal. */
  type Props = ScreenProps & {
    /** In Three regions, it takes the place of the phase's screen. */
    readonly taskScreen?: PhaseScreen | null;
  };

  const { student, nodeView, onnode, taskScreen = null }: Props = $props();

  const { view } = $derived(student.painting);
  const Screen = $derived(
    student.pastView.shown === null ? (taskScreen ?? screenOf(view?.phase ?? 'lobby')) : screenOf('paint'),
  );
  /** After a what-if, the strokes are in an earlier cluster, which has no slow motion. */
  const hasRequests = $derived((view?.results?.length ?? 0) > 0 && view?.earlierPicture === undefined);
  const hasBegun = $derived(view !== null && view.phase !== 'lobby');
  const isPlanning = $derived(taskScreen !== null && view?.phase === 'predict');
  const hasBand = $derived(
    student.pastView.shown !== null || !(isPlanning || isRevealed(view?.phase ?? 'lobby')),
  );
</script>

<RoundPage {student} {nodeView} {onnode} {view} {hasRequests} {hasBand}>
  {#snippet vote(question)}
    {#await canvasVote() then { VoteScreen }}
      <VoteScreen {question} voting={student.voting} />
    {:catch}
      <p role="alert">{common('loadFailed')}</p>
    {/await}
  {/snippet}
  {#snippet screen(inside)}
    {#if Screen === 'failed'}
      <LoadFailed />
    {:else if Screen !== null && view !== null}
      {const cells = $derived(cellsIn([nodeView.view], view.picture))}
      {#key view.picture.number}
        <Screen {student} {nodeView} {view} {cells} {inside} />
        {#if hasBegun}
          {#await spokenPicture() then { default: SpokenPicture }}
            <SpokenPicture {student} {nodeView} {view} {cells} />
          {:catch}
            <p class="unseen">{common('loadFailed')}</p>
          {/await}
        {/if}
      {/key}
    {/if}
  {/snippet}
</RoundPage>
