<script lang="ts">
  import { consoleWords } from '../words.ts';
  import Refused from '../shell/Refused.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';

  /** Kills the class's server to demonstrate failover. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const words = consoleWords.kill;

  async function kill(): Promise<void> {
    if (await clusterConsole.commands.killServer('kill')) clusterConsole.classroom.overlay = null;
  }
</script>

<Dialog
  title={words.open}
  bind:open={
    () => clusterConsole.classroom.overlay === 'kill',
    (open: boolean) => clusterConsole.classroom.setOverlay('kill', open)
  }
>
  <p>{words.ask}</p>
  <p>{words.sees}</p>
  <ul>
    {#each words.parts as [name, text] (name)}<li><b>{name}</b> {text}</li>{/each}
  </ul>
  <p>{words.others}</p>
  <Refused commands={clusterConsole.commands} control="kill" />
  <div class="row">
    <Button onclick={() => (clusterConsole.classroom.overlay = null)}>{words.cancel}</Button>
    <Button tone="danger" onclick={kill}>{words.confirm}</Button>
  </div>
</Dialog>

<style>
  ul {
    padding-left: 1.2em;
    list-style: disc;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: var(--space-2);
  }
</style>
