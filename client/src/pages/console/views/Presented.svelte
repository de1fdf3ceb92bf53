<script lang="ts">
  import type { Move } from '../frame/activity.ts';
  import AllControlsButton from '../frame/AllControlsButton.svelte';
  import LiveWall from '../frame/LiveWall.svelte';
  import MenuButton from '../frame/MenuButton.svelte';
  import MoveButtons from '../frame/MoveButtons.svelte';
  import OneScreen from '../frame/OneScreen.svelte';
  import StepButtons from '../frame/StepButtons.svelte';
  import Crowd from '../panels/clusters/Crowd.svelte';
  import LobbyHint from '../panels/connection-help/LobbyHint.svelte';
  import Drawer from '../panels/drawers/Drawer.svelte';
  import LookBack from '../panels/drawers/LookBack.svelte';
  import CopiedNode from '../panels/node/CopiedNode.svelte';
  import TappedNode from '../panels/node/TappedNode.svelte';
  import OverviewButton from '../panels/overview/OverviewButton.svelte';
  import Absent from '../panels/people/Absent.svelte';
  import Decisions from '../panels/people/Decisions.svelte';
  import MissingPdfs from '../panels/plan/MissingPdfs.svelte';
  import { waitingPollMovesOf } from '../panels/poll/poll-moves.ts';
  import AllControls from './AllControls.svelte';
  import Failures from './Failures.svelte';
  import { MOVES_IN_BAR, type ArrangementProps } from './props.ts';

  /** The console on a screen that the class sees: the activity's buttons and gestures, without its notes. */
  const props: ArrangementProps = $props();

  const { clusterConsole, activity, wall, controls, joinUrl } = $derived(props);
  const { classroom } = $derived(clusterConsole);
  const { buttons, copiedNode = null, waitingPoll = null, questions = [], Tools } = $derived(activity);
  const pollMoves = $derived(waitingPoll === null ? [] : waitingPollMovesOf(waitingPoll, classroom.cues));
  const moves = $derived([...pollMoves, ...buttons.moves]);
  /** A question gives nothing away, but its answer does. */
  const whatIfs = $derived(
    questions.flatMap(({ question, play }): Move[] =>
      play === undefined ? [] : [{ label: question, press: play }],
    ),
  );
  const otherMoves = $derived([...moves.slice(MOVES_IN_BAR), ...whatIfs]);
  const hasCard = $derived(
    classroom.drawer.panel !== null || clusterConsole.isNodeTapped || copiedNode !== null,
  );
</script>

{#snippet card()}
  {#if classroom.drawer.panel !== null}
    <Drawer {clusterConsole} {controls} />
  {:else if copiedNode !== null}
    <CopiedNode {...copiedNode} isCompact />
  {:else}
    {#key clusterConsole.selected}<TappedNode {clusterConsole} />{/key}
  {/if}
{/snippet}

<OneScreen card={hasCard ? card : undefined}>
  {#snippet picture()}
    {#if wall !== null}<LiveWall {clusterConsole} {wall} {activity} />{/if}
  {/snippet}
  {#snippet above()}
    <Failures {clusterConsole} />
    <MissingPdfs {classroom} isLobby={activity.isLobby === true} />
    {#if activity.hasClusterTools}<LookBack {clusterConsole} />{/if}
    {#if classroom.showsAllControls}
      <AllControls {...props}>
        {#snippet children(group)}
          {#if group === 'people'}
            <Decisions {classroom} canSkip={classroom.lesson === null} />
            <Absent {clusterConsole} />
            {#if (classroom.summary?.waiting ?? 0) > 0}<Crowd {classroom} />{/if}
          {:else if group === 'analysis'}
            <MoveButtons moves={otherMoves} />
          {/if}
        {/snippet}
      </AllControls>
    {/if}
  {/snippet}
  {#snippet menu()}<MenuButton {classroom} /><AllControlsButton {classroom} />{/snippet}
  <StepButtons buttons={{ ...buttons, moves: moves.slice(0, MOVES_IN_BAR) }} isCompact>
    <OverviewButton {classroom} />
    {#if activity.isLobby === true}<LobbyHint {classroom} {joinUrl} isCompact />{/if}
    <Tools {clusterConsole} />
  </StepButtons>
</OneScreen>
