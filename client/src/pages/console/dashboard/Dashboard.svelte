<script lang="ts">
  import { readySetupOf } from '../../../../../shared/canvas/ready-setups.ts';
  import { roundTitle } from '../../../features/canvas/round-title/round-title.ts';
  import Button from '../../../ui/Button.svelte';
  import LoadFailed from '../../../ui/LoadFailed.svelte';
  import { pathOf } from '../../../ui/router.ts';
  import { isSolo } from '../../../ui/site.ts';
  import Crowd from '../acts/Crowd.svelte';
  import NextAct from '../acts/NextAct.svelte';
  import { t as actText } from '../acts/messages.ts';
  import { CONTROL, controlsOf } from '../controls/controls.ts';
  import { consoleKeys } from '../controls/keys.ts';
  import CutDialog from '../dialogs/CutDialog.svelte';
  import KeysDialog from '../dialogs/KeysDialog.svelte';
  import Drawer from '../drawers/Drawer.svelte';
  import DrawerButton from '../drawers/DrawerButton.svelte';
  import { keepWallCurrent } from '../guidance/wall-effects.svelte.ts';
  import { modeOf } from '../modes/modes.ts';
  import Absent from '../people/Absent.svelte';
  import LessonStrip from '../presenter/LessonStrip.svelte';
  import { t as presenterText } from '../presenter/messages.ts';
  import HealthAlerts from '../shell/HealthAlerts.svelte';
  import Layout from '../shell/Layout.svelte';
  import { prepareForMirror } from '../shell/mirrored-screen.ts';
  import Refused from '../shell/Refused.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import { NEXT_LESSON } from '../state/course-progress.svelte.ts';
  import { t as consoleText } from '../messages.ts';
  import { factsOf, setupNamesOf } from './facts.ts';
  import Picture from './Picture.svelte';
  import SidePanel from './SidePanel.svelte';
  import { t } from './messages.ts';

  /** The console in free play: the cluster to act on, guidance beside it, and everything else in drawers. */
  type Props = { readonly clusterConsole: ClusterConsole; readonly joinUrl: string };
  let { clusterConsole, joinUrl }: Props = $props();

  /** The controls through which the large button sends its cues. */
  const STEP_CUES = ['act', 'merge', 'canvas', 'question'];

  const { classroom, commands, undoing } = $derived(clusterConsole);
  const { lesson, drawer, cues } = $derived(classroom);
  const controls = controlsOf(() => clusterConsole);
  const shortcuts = consoleKeys(controls);
  const isMirrored = $derived(classroom.view === 'mirror');
  const loaded = $derived(modeOf(clusterConsole));
  const mode = $derived(loaded === 'failed' ? null : loaded);
  const move = $derived(mode?.mainMove(clusterConsole));
  const title = $derived.by(() => {
    const header = clusterConsole.live.simulation?.header;
    const setup = header === undefined ? null : readySetupOf(header);
    return (
      lesson?.slide.lesson.title ?? (setup === null ? t('freePlay') : roundTitle(setup.id))
    );
  });

  $effect(() => (isMirrored ? prepareForMirror() : undefined));
  $effect(() => keepWallCurrent(clusterConsole));

  /** The button changes its meaning with each press, so the second half of a double click is ignored. */
  function makeMove({ detail }: MouseEvent): void {
    if (detail <= 1 && !commands.isPending(CONTROL) && !STEP_CUES.some((cue) => cues.isPending(cue)))
      move?.press?.();
  }
</script>

<svelte:window
  onkeydown={(event: KeyboardEvent) => void shortcuts.press(event)}
  onpointerdown={(event: PointerEvent) => shortcuts.point(event)}
/>

<Layout
  {title}
  setupNames={setupNamesOf(clusterConsole)}
  facts={factsOf(clusterConsole)}
  sideWidth={drawer.panel === null ? 'narrow' : drawer.panel === 'diagram' ? 'full' : 'wide'}
>
  {#snippet links()}
    {#if !isMirrored && !isSolo}
      <Button size="s" tone="quiet" href={pathOf({ name: 'screen', code: classroom.code })} target="_blank">
        {presenterText('openWall')}
      </Button>
    {/if}
    <Button size="s" aria-haspopup="dialog" onclick={() => (classroom.overlay = 'menu')}>
      {presenterText('menu.open')}
    </Button>
  {/snippet}
  {#snippet alerts()}
    <HealthAlerts {clusterConsole} />
    {#if lesson !== null}<LessonStrip {classroom} {...lesson} />{/if}
    <Absent {clusterConsole} />
    {#if (classroom.summary?.waiting ?? 0) > 0}<Crowd {classroom} />{/if}
    <Refused {commands} control={CONTROL} />
    <Refused commands={cues} control="merge" />
    <Refused commands={cues} control="canvas" />
    <Refused commands={classroom.course} control={NEXT_LESSON} />
    {#if classroom.overlay !== 'act'}<Refused commands={cues} control="act" />{/if}
  {/snippet}
  <!-- A gesture or a form belongs to one cluster. -->
  {#key clusterConsole}
    {#if mode !== null}<Picture
        {clusterConsole}
        {mode}
        {isMirrored}
        {joinUrl}
      />{:else if loaded === 'failed'}<LoadFailed />{/if}
  {/key}
  {#snippet side()}
    {#if drawer.panel === null}
      {#if mode !== null}<SidePanel {clusterConsole} {mode} {isMirrored} {joinUrl} />{/if}
    {:else}
      <Drawer {clusterConsole} {controls} />
    {/if}
  {/snippet}
  {#snippet buttons()}
    {@const isPaused = clusterConsole.class?.held ?? false}
    <Button aria-keyshortcuts={shortcuts.labelOf(' ')} onclick={controls.hold}>
      {isPaused ? t('resume') : t('pause')}
    </Button>
    <Button
      disabled={undoing === null}
      title={undoing === null
        ? consoleText('undo.nothing')
        : consoleText('undo.named', { what: undoing.what })}
      aria-keyshortcuts={shortcuts.labelOf('u')}
      onclick={controls.undo}>{consoleText('undo.button')}</Button
    >
    <Button aria-haspopup="dialog" onclick={() => (classroom.overlay = 'act')}>{actText('next')}</Button>
    <DrawerButton {drawer} name="faults" />
    <DrawerButton {drawer} name="people" />
    <DrawerButton {drawer} name="check" />
  {/snippet}
  {#snippet mainButton()}
    {#if move !== undefined}
      <Button
        size="l"
        tone={lesson === null ? 'primary' : 'plain'}
        disabled={move.press === undefined}
        onclick={makeMove}
      >
        {move.label}
      </Button>
    {/if}
  {/snippet}
</Layout>

<CutDialog {clusterConsole} />
<KeysDialog {clusterConsole} {shortcuts} />
<NextAct {clusterConsole} />
