<script lang="ts">
  import type { Wall } from '#client/src/features/wall/state/wall-state.svelte.ts';
  import LoadFailed from '#client/src/ui/LoadFailed.svelte';
  import { isSolo } from '#client/src/ui/site.ts';
  import { activityOf } from '../activities/activities.ts';
  import { withCover } from '../activities/covers/covers.ts';
  import { loadingActivity } from '../activities/loading.ts';
  import type { ConsoleProps } from '../frame/activity.ts';
  import NextAct from '../panels/clusters/NextAct.svelte';
  import CutDialog from '../panels/faults/CutDialog.svelte';
  import FaultWarningDialog from '../panels/faults/FaultWarningDialog.svelte';
  import GroupCountDialog from '../panels/groups/GroupCountDialog.svelte';
  import KeysDialog from '../panels/menu/KeysDialog.svelte';
  import LazyOverview from '../panels/overview/LazyOverview.svelte';
  import RequestDialog from '../panels/slow-motion/RequestDialog.svelte';
  import { controlsOf } from '../state/controls.ts';
  import { consoleKeys } from '../state/keys.ts';
  import { keepWallCurrent } from '../state/wall-effects.svelte.ts';
  import ClickerKeys from './ClickerKeys.svelte';
  import Laptop from './Laptop.svelte';
  import Presented from './Presented.svelte';
  import SlideNumberKeys from './SlideNumberKeys.svelte';

  /** Reads the class's activity, and hands it to the arrangement that the teacher has chosen. */
  type Props = ConsoleProps & { readonly wall: Wall | null; readonly joinUrl: string };
  const { clusterConsole, wall, joinUrl }: Props = $props();

  const { classroom } = $derived(clusterConsole);
  const { lesson, isPresenting, showsAllControls } = $derived(classroom);
  const start = $derived(activityOf(classroom));
  const read = $derived(typeof start === 'function' ? start(clusterConsole) : loadingActivity);
  const activity = $derived(withCover(read(), clusterConsole, wall));
  const Arrangement = $derived(isPresenting ? Presented : Laptop);

  const hasShownPages = $derived(classroom.sequence.entries.some(({ kind }) => kind === 'pages'));

  const controls = controlsOf(() => clusterConsole);
  // The wall has its own join card on the same key.
  const shortcuts = consoleKeys({ ...controls, join: () => void (isPresenting || controls.join()) });
  /** Some clickers send letters, which must not cut a lesson's network. */
  const hasShortcuts = $derived(
    activity.hasClusterTools && (lesson === null || (showsAllControls && !isPresenting)),
  );

  function toggleBlank(): void {
    if (!classroom.cues.isPending('blank')) void classroom.cues.blank(classroom.summary?.isBlank !== true);
  }

  $effect(() => keepWallCurrent(clusterConsole));
  $effect(() => classroom.slides.supplyPages());
  // Free play can be set up by hand while the class is still joining.
  $effect(() => {
    const isSettingUp = showsAllControls && !isPresenting && classroom.roundMode === 'plain';
    if (wall !== null) wall.skipsLobby = isSolo || isSettingUp;
  });
</script>

<svelte:window
  onkeydown={(event: KeyboardEvent) => hasShortcuts && shortcuts.press(event)}
  onpointerdown={(event: PointerEvent) => shortcuts.point(event)}
/>

<ClickerKeys
  {classroom}
  target={{ ...activity.clicker, blank: toggleBlank, overview: () => (classroom.overlay = 'overview') }}
/>
{#if hasShownPages}<SlideNumberKeys goTo={(slide: number) => classroom.sequence.goToSlide(slide)} />{/if}
{#if start === 'failed'}<LoadFailed />{/if}
<Arrangement {clusterConsole} {activity} {wall} {controls} {shortcuts} {joinUrl} />

<LazyOverview {classroom} />
<activity.Dialog {clusterConsole} />
<CutDialog {clusterConsole} />
<GroupCountDialog {clusterConsole} />
<KeysDialog {clusterConsole} {shortcuts} />
<RequestDialog {clusterConsole} />
<NextAct {clusterConsole} />
<!-- It comes last, because it can open above another dialog. -->
<FaultWarningDialog guard={clusterConsole.faultGuard} />
