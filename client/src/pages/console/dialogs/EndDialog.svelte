<script lang="ts">
  import { consoleWords } from '../words.ts';
  import Refused from '../shell/Refused.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';

  /** Ending the class cannot be undone, so it needs confirmation. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const words = consoleWords.end;

  async function end(): Promise<void> {
    if (await clusterConsole.commands.end('end')) clusterConsole.classroom.overlay = null;
  }
</script>

<Dialog
  title={words.title}
  bind:open={
    () => clusterConsole.classroom.overlay === 'end',
    (open: boolean) => clusterConsole.classroom.setOverlay('end', open)
  }
>
  <p>{words.text}</p>
  <Refused commands={clusterConsole.commands} control="end" />
  <div class="row">
    <Button onclick={() => (clusterConsole.classroom.overlay = null)}>{words.cancel}</Button>
    <Button tone="danger" onclick={end}>{words.confirm}</Button>
  </div>
</Dialog>

<style>
  .row {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: var(--space-2);
  }
</style>
