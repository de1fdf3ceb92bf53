<script lang="ts">
  import { untrack } from 'svelte';
  import { locationOf } from '#shared/classroom/recording-id.ts';
  import AllControlsButton from '../frame/AllControlsButton.svelte';
  import ConsoleFrame from '../frame/ConsoleFrame.svelte';
  import LiveWall from '../frame/LiveWall.svelte';
  import MenuButton from '../frame/MenuButton.svelte';
  import StepButtons from '../frame/StepButtons.svelte';
  import StepStrip from '../frame/StepStrip.svelte';
  import WallBox from '../frame/WallBox.svelte';
  import WallLinks from '../frame/WallLinks.svelte';
  import Crowd from '../panels/clusters/Crowd.svelte';
  import Drawer from '../panels/drawers/Drawer.svelte';
  import LookBack from '../panels/drawers/LookBack.svelte';
  import OverviewButton from '../panels/overview/OverviewButton.svelte';
  import Absent from '../panels/people/Absent.svelte';
  import PlanBar from '../panels/plan/PlanBar.svelte';
  import AllControls from './AllControls.svelte';
  import Failures from './Failures.svelte';
  import NotesColumn from './NotesColumn.svelte';
  import { MOVES_IN_BAR, type ArrangementProps } from './props.ts';

  /** The console on a screen that only the teacher sees: the wall beside the notes. */
  const props: ArrangementProps = $props();

  const { clusterConsole, activity, wall, controls } = $derived(props);
  const { classroom, recording } = $derived(clusterConsole);
  const { buttons, steps = null, lookingBack = null, Picture, Tools } = $derived(activity);
  const { panel } = $derived(classroom.drawer);
  const hasBar = $derived(!classroom.showsAllControls && classroom.plan.standing.rows.length > 0);

  // The picture follows a choice in the strip of clusters, although the projector may show others.
  let lastRecording = untrack(() => recording);
  $effect(() => {
    const isChosen =
      recording !== lastRecording && locationOf(recording).act === locationOf(lastRecording).act;
    lastRecording = recording;
    untrack(() => {
      const isShown = wall?.view === 'one' && wall.live.simulation?.header.id === recording;
      if (isChosen && !isShown) wall?.enlarge(recording);
    });
  });
</script>

<ConsoleFrame
  title={activity.title}
  setupNames={activity.setupNames}
  facts={activity.facts}
  position={activity.position}
  sideKind={panel === null ? 'notes' : panel === 'diagram' ? 'full' : 'panel'}
>
  {#snippet links()}
    {#if activity.isLobby === true}<WallLinks {classroom} />{/if}
    <AllControlsButton {classroom} />
    <MenuButton {classroom} />
  {/snippet}
  {#snippet alerts()}
    <Absent {clusterConsole} />
    {#if (classroom.summary?.waiting ?? 0) > 0}<Crowd {classroom} />{/if}
    <Failures {clusterConsole} />
  {/snippet}
  <WallBox isLookingBack={lookingBack !== null} {hasBar}>
    {#if Picture !== undefined}
      <Picture {clusterConsole} />
    {:else if wall !== null}
      <LiveWall {clusterConsole} {wall} {activity} />
    {/if}
    {#snippet below()}
      {#if steps !== null}<StepStrip {...steps} />{/if}
      {#if hasBar}<PlanBar {classroom} />{/if}
    {/snippet}
  </WallBox>
  {#snippet side()}
    {#if panel === null}<NotesColumn {...props} />{:else}<Drawer {clusterConsole} {controls} />{/if}
  {/snippet}
  {#snippet footer()}
    {#if activity.hasClusterTools}<LookBack {clusterConsole} />{/if}
    {#if classroom.showsAllControls}<AllControls {...props} />{/if}
    <StepButtons buttons={{ ...buttons, moves: buttons.moves.slice(0, MOVES_IN_BAR) }}>
      <OverviewButton {classroom} />
      <Tools {clusterConsole} />
    </StepButtons>
  {/snippet}
</ConsoleFrame>
