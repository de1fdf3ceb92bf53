<script lang="ts">
  import { consoleWords } from '../words.ts';
  import Refused from '../shell/Refused.svelte';
  import type { Desk } from '../state/desk.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';

  /** The one thing that cannot be undone is the one thing that asks first. */
  let { desk }: { readonly desk: Desk } = $props();

  const words = consoleWords.end;

  async function end(): Promise<void> {
    if (await desk.commands.end('end')) desk.classroom.overlay = null;
  }
</script>

<Dialog
  title={words.title}
  bind:open={
    () => desk.classroom.overlay === 'end', (open: boolean) => (desk.classroom.overlay = open ? 'end' : null)
  }
>
  <p>{words.text}</p>
  <Refused commands={desk.commands} control="end" />
  <div class="row">
    <Button onclick={() => (desk.classroom.overlay = null)}>{words.cancel}</Button>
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
