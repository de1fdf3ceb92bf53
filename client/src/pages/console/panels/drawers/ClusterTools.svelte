<script lang="ts">
  import Button from '#client/src/ui/Button.svelte';
  import { t as actText } from '../clusters/messages.ts';
  import type { Controls } from '../../state/controls.ts';
  import type { Shortcuts } from '../../state/shortcuts.svelte.ts';
  import DrawerButton from './DrawerButton.svelte';
  import { t as consoleText } from '../../messages.ts';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import { t as frameText } from '../../frame/messages.ts';
  import { t as slowMotionText } from '../slow-motion/messages.ts';
  import { t } from './messages.ts';
  import Rewind from './Rewind.svelte';

  /** The controls of the class's cluster, in the group of “All controls” that is chosen. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    readonly controls: Controls;
    readonly shortcuts: Shortcuts;
  };
  const { clusterConsole, controls, shortcuts }: Props = $props();

  const { classroom, undoing } = $derived(clusterConsole);
  const { drawer } = $derived(classroom);
</script>

{#if classroom.controlGroup === 'faults'}
  <DrawerButton {drawer} name="faults" />
  <Button
    size="s"
    disabled={undoing === null}
    aria-keyshortcuts={shortcuts.labelOf('u')}
    onclick={controls.undo}
  >
    {undoing === null ? consoleText('undo.button') : consoleText('undo.named', { what: undoing.what })}
  </Button>
{:else if classroom.controlGroup === 'time'}
  <Button size="s" aria-keyshortcuts={shortcuts.labelOf('p')} onclick={controls.hold}>
    {clusterConsole.class?.held === true ? frameText('resume') : t('pause')}
  </Button>
  {#if classroom.lesson === null}
    <div><Rewind {clusterConsole} /></div>
  {/if}
{:else if classroom.controlGroup === 'people'}
  <DrawerButton {drawer} name="people" />
{:else}
  <DrawerButton {drawer} name="check" />
  {#if classroom.slowMotion !== null}
    <Button size="s" aria-haspopup="dialog" onclick={() => (classroom.overlay = 'slow-motion')}>
      {slowMotionText('choose')}
    </Button>
  {/if}
  <Button size="s" aria-haspopup="dialog" onclick={() => (classroom.overlay = 'act')}>
    {actText('next')}
  </Button>
{/if}

<style>
  div {
    flex: 1 1 26rem;
  }
</style>
