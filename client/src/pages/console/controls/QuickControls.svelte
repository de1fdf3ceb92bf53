<script lang="ts">
  import HeartPulse from '@lucide/svelte/icons/heart-pulse';
  import Keyboard from '@lucide/svelte/icons/keyboard';
  import Lock from '@lucide/svelte/icons/lock';
  import LockOpen from '@lucide/svelte/icons/lock-open';
  import Minus from '@lucide/svelte/icons/minus';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import Plus from '@lucide/svelte/icons/plus';
  import QrCode from '@lucide/svelte/icons/qr-code';
  import Scissors from '@lucide/svelte/icons/scissors';
  import StepForward from '@lucide/svelte/icons/step-forward';
  import Undo2 from '@lucide/svelte/icons/undo-2';
  import UserRound from '@lucide/svelte/icons/user-round';
  import { paceText } from '../../../text/format.ts';
  import { isSolo } from '../../../ui/site.ts';
  import { consoleWords } from '../words.ts';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import { canSlow, canSpeed, type Controls } from './controls.ts';
  import type { Shortcuts } from './shortcuts.svelte.ts';
  import Refused from '../shell/Refused.svelte';
  import KeyButton from './KeyButton.svelte';

  /** The controls that are always visible, each with its shortcut. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    readonly controls: Controls;
    readonly shortcuts: Shortcuts;
  };
  let { clusterConsole, controls, shortcuts }: Props = $props();

  const words = consoleWords.quickControls;
  const paused = $derived(clusterConsole.class?.held ?? false);
  const locked = $derived(clusterConsole.class?.locked ?? false);
  const pace = $derived(clusterConsole.class?.pacePerMille ?? 1000);
  const isOver = $derived(clusterConsole.class?.ended ?? false);
</script>

<div class="essentials">
  <div class="buttons">
    <div class="wide">
      <KeyButton {shortcuts} key=" " strong lit={paused} disabled={isOver} onclick={controls.hold}>
        {#snippet icon()}{#if paused}<Play size={20} />{:else}<Pause size={20} />{/if}{/snippet}
        {paused ? words.goOn : words.hold}
      </KeyButton>
    </div>
    <KeyButton
      {shortcuts}
      key="."
      disabled={!paused || isOver}
      title={clusterConsole.classroom.isMany ? words.stepOne : words.stepText}
      onclick={controls.step}
    >
      {#snippet icon()}<StepForward size={20} />{/snippet}
      {words.step}
    </KeyButton>
    <div class="pace" role="group" aria-label={words.pace}>
      <KeyButton
        {shortcuts}
        key="["
        bare
        label={words.slower}
        disabled={isOver || !canSlow(pace)}
        onclick={controls.slower}
      >
        {#snippet icon()}<Minus size={18} />{/snippet}
      </KeyButton>
      <output class="tabular" aria-label={words.paceText(paceText(pace))}>{paceText(pace)}</output>
      <KeyButton
        {shortcuts}
        key="]"
        bare
        label={words.faster}
        disabled={isOver || !canSpeed(pace)}
        onclick={controls.faster}
      >
        {#snippet icon()}<Plus size={18} />{/snippet}
      </KeyButton>
    </div>
    <KeyButton {shortcuts} key="c" danger disabled={isOver} onclick={controls.cut}>
      {#snippet icon()}<Scissors size={20} />{/snippet}
      {words.cut}
    </KeyButton>
    <KeyButton {shortcuts} key="h" disabled={isOver} onclick={controls.heal}>
      {#snippet icon()}<HeartPulse size={20} />{/snippet}
      {words.heal}
    </KeyButton>
    <KeyButton
      {shortcuts}
      key="u"
      disabled={isOver || clusterConsole.undoing === null}
      title={clusterConsole.undoing === null
        ? words.nothingToUndo
        : words.undoNamed(clusterConsole.undoing.what)}
      onclick={controls.undo}
    >
      {#snippet icon()}<Undo2 size={20} />{/snippet}
      {words.undo}
    </KeyButton>
    {#if !isSolo}<KeyButton {shortcuts} key="j" onclick={controls.join}>
        {#snippet icon()}<QrCode size={20} />{/snippet}
        {words.join}
      </KeyButton>{/if}
    <KeyButton
      {shortcuts}
      key="n"
      pressed={clusterConsole.live.namesShown}
      title={words.namesText}
      disabled={isOver}
      onclick={controls.names}
    >
      {#snippet icon()}<UserRound size={20} />{/snippet}
      {words.names}
    </KeyButton>
    <KeyButton
      {shortcuts}
      key="l"
      pressed={locked}
      title={consoleWords.lock.text}
      disabled={isOver}
      onclick={controls.lock}
    >
      {#snippet icon()}{#if locked}<Lock size={20} />{:else}<LockOpen size={20} />{/if}{/snippet}
      {words.lock}
    </KeyButton>
    <div class="keys">
      <KeyButton {shortcuts} key="?" label={words.help} onclick={controls.help}>
        {#snippet icon()}<Keyboard size={20} />{/snippet}
      </KeyButton>
    </div>
  </div>
  <Refused commands={clusterConsole.commands} control="essentials" />
</div>

<style>
  .essentials {
    display: grid;
    gap: var(--space-1);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem;
  }
  .wide,
  .keys {
    display: contents;
  }
  .pace {
    display: inline-flex;
    align-items: center;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  output {
    min-width: 2.6rem;
    font-weight: 700;
    text-align: center;
  }
  @media (max-width: 64rem) {
    .buttons {
      display: grid;
      grid-template-columns: repeat(6, minmax(0, 1fr));
      gap: var(--space-1);
    }
    .pace {
      grid-column: span 3;
      justify-content: space-between;
    }
    .wide {
      display: grid;
      grid-column: span 2;
    }
    .keys {
      display: none;
    }
  }
</style>
