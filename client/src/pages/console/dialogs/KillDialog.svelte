<script lang="ts">
  import { consoleWords } from '../words.ts';
  import Refused from '../shell/Refused.svelte';
  import type { Desk } from '../state/desk.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';

  /** The lesson in which the class outlives the server that it runs on. */
  let { desk }: { readonly desk: Desk } = $props();

  const words = consoleWords.kill;

  async function kill(): Promise<void> {
    if (await desk.commands.killServer('kill')) desk.classroom.overlay = null;
  }
</script>

<Dialog
  title={words.open}
  bind:open={
    () => desk.classroom.overlay === 'kill',
    (open: boolean) => (desk.classroom.overlay = open ? 'kill' : null)
  }
>
  <p>{words.ask}</p>
  <p>{words.sees}</p>
  <ul>
    {#each words.parts as [name, text] (name)}<li><b>{name}</b> {text}</li>{/each}
  </ul>
  <p>{words.others}</p>
  <Refused commands={desk.commands} control="kill" />
  <div class="row">
    <Button onclick={() => (desk.classroom.overlay = null)}>{words.cancel}</Button>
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
