<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { isSolo } from '../../../ui/site.ts';
  import { consoleWords } from '../words.ts';
  import MomentBanner from './MomentBanner.svelte';
  import SituationStrip from './SituationStrip.svelte';
  import { controlsOf } from '../controls/controls.ts';
  import { consoleKeys } from '../controls/keys.ts';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import ClusterStrip from '../acts/ClusterStrip.svelte';
  import Absent from '../people/Absent.svelte';
  import Crowd from '../acts/Crowd.svelte';
  import NextAct from '../acts/NextAct.svelte';
  import QuestionBar from '../poll/QuestionBar.svelte';
  import Decisions from '../presenter/Decisions.svelte';
  import LessonStrip from '../presenter/LessonStrip.svelte';
  import CutDialog from '../dialogs/CutDialog.svelte';
  import Checklist from './Checklist.svelte';
  import KillDialog from '../dialogs/KillDialog.svelte';
  import QuickControls from '../controls/QuickControls.svelte';
  import Header from './Header.svelte';
  import KeysDialog from '../dialogs/KeysDialog.svelte';
  import LinksDialog from '../dialogs/LinksDialog.svelte';
  import Stage from './Stage.svelte';
  import HealthAlerts from './HealthAlerts.svelte';
  import PanelLayout from './PanelLayout.svelte';

  /** The full console: the fixed controls, the picture, and the panels around it. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    /** Asks the teacher to save the private link, until they have. */
    readonly privateLink: Snippet;
    readonly onrotated: (secret: string) => void;
  };
  let { clusterConsole, privateLink, onrotated }: Props = $props();

  const narrow = new MediaQuery('max-width: 64rem');
  let firstGroup: HTMLInputElement | undefined = $state();
  const { lesson, poll } = $derived(clusterConsole.classroom);
  const controls = controlsOf(
    () => clusterConsole,
    () => void chooseGroups(),
  );
  const shortcuts = consoleKeys(controls);

  async function chooseGroups(): Promise<void> {
    clusterConsole.classroom.panels.show('faults');
    await tick();
    firstGroup?.scrollIntoView({ block: 'nearest' });
    firstGroup?.focus();
  }
</script>

<svelte:window
  onkeydown={(event: KeyboardEvent) => void shortcuts.press(event)}
  onpointerdown={(event: PointerEvent) => shortcuts.point(event)}
/>

<div class="cockpit" class:narrow={narrow.current}>
  <div class="top">
    <Header {clusterConsole} />
    <HealthAlerts {clusterConsole} />
    {#if lesson !== null}<LessonStrip classroom={clusterConsole.classroom} {...lesson} />{/if}
    <Decisions classroom={clusterConsole.classroom} canSkip />
    {@render privateLink()}
    <Absent {clusterConsole} />
    <Crowd classroom={clusterConsole.classroom} />
    {#if poll !== null}<QuestionBar classroom={clusterConsole.classroom} question={poll} />{/if}
    <MomentBanner {clusterConsole} />
    <!-- The checklist is for a first lesson, and several clusters need the space. -->
    {#if lesson === null && !clusterConsole.classroom.isMany && !isSolo}<Checklist
        checklist={clusterConsole.classroom.checklist}
      />{/if}
  </div>
  <section class="essentials" aria-label={consoleWords.quickControls.title}>
    <QuickControls {clusterConsole} {controls} {shortcuts} />
  </section>
  <main class={{ several: clusterConsole.classroom.isMany }}>
    {#if clusterConsole.classroom.isMany}<ClusterStrip
        classroom={clusterConsole.classroom}
        inView={clusterConsole.recording}
      />{/if}
    <div class="situation">
      {#if clusterConsole.live.situation !== null}<SituationStrip
          situation={clusterConsole.live.situation}
        />{/if}
    </div>
    <!-- Form contents and layout within the panels belong to one cluster. -->
    {#key clusterConsole}
      <PanelLayout {clusterConsole} narrow={narrow.current} bind:firstGroup>
        {#snippet picture()}<Stage {clusterConsole} />{/snippet}
      </PanelLayout>
    {/key}
  </main>
</div>

<CutDialog {clusterConsole} />
<LinksDialog {clusterConsole} {onrotated} />
<KeysDialog {clusterConsole} {shortcuts} />
<NextAct {clusterConsole} />
<KillDialog {clusterConsole} />

<style>
  .cockpit {
    display: grid;
    grid-template-rows: auto auto minmax(0, 1fr);
    gap: var(--space-2);
    height: 100vh;
    height: 100dvh;
    min-height: 40rem;
    padding: var(--space-2) var(--space-4) var(--space-3);
  }
  .top {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
  }
  main {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    gap: var(--space-2);
    min-height: 0;
  }
  .several {
    grid-template-rows: auto auto minmax(0, 1fr);
  }
  .situation {
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  /* On a phone, everything scrolls except the controls, which stay within thumb reach. */
  .narrow {
    display: block;
    height: auto;
    min-height: 100dvh;
    padding: var(--space-2) var(--space-3) calc(8.5rem + env(safe-area-inset-bottom));
  }
  .narrow .top {
    margin-bottom: var(--space-2);
  }
  .narrow .situation {
    position: sticky;
    z-index: 15;
    top: 0;
    margin: 0 calc(-1 * var(--space-3));
    border-width: 0 0 1px;
    border-radius: 0;
    box-shadow: var(--shadow);
  }
  .narrow main {
    display: block;
  }
  .narrow .essentials {
    position: fixed;
    z-index: 20;
    inset: auto 0 0;
    padding: var(--space-2) var(--space-2) calc(var(--space-2) + env(safe-area-inset-bottom));
    border-top: 1px solid var(--line-strong);
    background: var(--surface);
    box-shadow: var(--shadow);
  }
  .narrow :global(.button.s) {
    min-height: 2.75rem;
  }
</style>
