<script lang="ts">
  import { needText } from '#shared/plans/titles.ts';
  import LoadFailed from '#client/src/ui/LoadFailed.svelte';
  import { retryLoad } from '#client/src/ui/retry-load.ts';
  import { isSolo } from '#client/src/ui/site.ts';
  import LinkMap from '../frame/LinkMap.svelte';
  import { t } from '../frame/messages.ts';
  import MoveButtons from '../frame/MoveButtons.svelte';
  import NoteList from '../frame/NoteList.svelte';
  import Questions from '../frame/Questions.svelte';
  import LobbyHint from '../panels/connection-help/LobbyHint.svelte';
  import GestureHints from '../panels/drawers/GestureHints.svelte';
  import CopiedNode from '../panels/node/CopiedNode.svelte';
  import TappedNode from '../panels/node/TappedNode.svelte';
  import ClassNameField from '../panels/people/ClassNameField.svelte';
  import Decisions from '../panels/people/Decisions.svelte';
  import MissingPdfs from '../panels/plan/MissingPdfs.svelte';
  import { waitingPollMovesOf } from '../panels/poll/poll-moves.ts';
  import QuestionBar from '../panels/poll/QuestionBar.svelte';
  import { needOf } from '../state/plan/start-row.ts';
  import { MOVES_IN_BAR, type ArrangementProps } from './props.ts';

  /** Beside the wall: the map of links, and below it what only the teacher should read. */
  const { clusterConsole, activity, joinUrl }: ArrangementProps = $props();

  const loadReview = () => retryLoad(() => import('../panels/quiz/LobbyReview.svelte'));

  const { classroom } = $derived(clusterConsole);
  const { network, buttons, Details, hasClusterTools } = $derived(activity);
  const {
    lookingBack = null,
    copiedNode = null,
    waitingPoll = null,
    status = [],
    notes = [],
    questions = [],
  } = $derived(activity);
  const otherMoves = $derived(buttons.moves.slice(MOVES_IN_BAR));
  /** A lesson's notes have their own place for decisions. */
  const isRound = $derived(classroom.lesson === null && hasClusterTools);
  /** A class that nobody has joined also has a lobby in the middle of a meeting. */
  const mayOpenMeeting = $derived(activity.isLobby === true && classroom.plan.reading === null);
  /** Why the large button offers to leave out the next row. */
  const need = $derived.by(() => {
    const { next } = classroom.plan;
    return next !== null && buttons.main.isOnward === true ? needOf(classroom, next) : null;
  });
  /** The first act has nothing to review, and a class that runs in this tab has no overview. */
  const hasReview = $derived(mayOpenMeeting && !isSolo && (classroom.summary?.act ?? 1) > 1);
  const isCopy = $derived(classroom.foreground === 'what-if');
</script>

<div class="column">
  <!-- The map stays above the notes, so that nothing moves a link under a finger or scrolls it away. -->
  {#if network !== null}
    <LinkMap {network} onotherfaults={isRound ? () => classroom.drawer.toggle('faults') : null} />
  {/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <section class="break-anywhere" aria-label={t('notes')} tabindex="0" data-scrolls data-notes>
    {#if lookingBack !== null}
      <p class="callout tint-info" role="status"><b>{lookingBack.title}</b> {lookingBack.text}</p>
    {/if}
    {#if need !== null}<p class="callout tint-info" role="status">{needText(need)}</p>{/if}
    <MissingPdfs {classroom} isLobby={activity.isLobby === true} />
    {#if copiedNode !== null}
      <CopiedNode {...copiedNode} isCompact={false} />
    {:else if clusterConsole.isNodeTapped}
      {#key clusterConsole.selected}<TappedNode {clusterConsole} />{/key}
    {/if}
    {#if activity.isLobby === true}<LobbyHint {classroom} {joinUrl} />{/if}
    {#if waitingPoll !== null}
      <QuestionBar
        {classroom}
        question={waitingPoll}
        moves={waitingPollMovesOf(waitingPoll, classroom.cues)}
      />
    {/if}
    {#if isRound}<Decisions {classroom} canSkip />{/if}
    {#if status.length > 0}
      <div class="status text-s tabular" role="status">
        {#each status as line, index (index)}<p>{line}</p>{/each}
      </div>
    {/if}
    {#if otherMoves.length > 0}
      <div class="h-wrap gap-1"><MoveButtons moves={otherMoves} /></div>
    {/if}
    {#if hasReview}
      {#await loadReview() then { default: LobbyReview }}
        <LobbyReview {classroom} />
      {:catch}
        <LoadFailed />
      {/await}
    {/if}
    <NoteList {notes} />
    {#if activity.isLobby === true}<ClassNameField />{/if}
    <Details {clusterConsole} />
    <Questions {questions} />
    {#if isCopy || (isRound && classroom.showsAllControls && network !== null)}<GestureHints />{/if}
  </section>
</div>

<style>
  .column {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
  }
  section {
    position: relative;
    /* In a grid, the questions could not stick to the bottom. */
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--space-3);
    overflow-y: auto;
  }
  section > :global(*) {
    flex: none;
  }
  .status {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--space-3);
    padding: var(--space-1) var(--space-3);
    border-radius: var(--radius-s);
    background: var(--sunken);
  }
  /* Short lines, such as the counts of a vote, share a row and leave more room for the notes. */
  .status p {
    flex: 1 1 auto;
    min-width: min(100%, 12.5rem);
  }
  .status p:first-child {
    flex-basis: 100%;
  }
  /* A zoomed laptop would have three lines of notes below the map, so there they scroll together. */
  @media (max-height: 30rem) and (orientation: landscape) {
    .column {
      overflow-y: auto;
    }
    section {
      flex: none;
      overflow-y: visible;
    }
  }
  @media (max-width: 64rem) and (orientation: portrait) {
    section {
      overflow-y: visible;
    }
  }
</style>
