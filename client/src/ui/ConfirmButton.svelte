<script lang="ts">
  import Button from './Button.svelte';
  import Dialog from './Dialog.svelte';
  import Sentence from './Sentence.svelte';

  /** A button for something that cannot be undone. It asks first. */
  type Props = {
    readonly words: Readonly<Record<'open' | 'title' | 'text' | 'cancel' | 'confirm', string>> & {
      readonly name?: string;
    };
    readonly size?: 's' | 'm';
    readonly onconfirm: () => void;
  };
  let { words, size = 'm', onconfirm }: Props = $props();

  /** The dialog may open under the finger, and the second half of a double tap is not an answer. */
  const DOUBLE_TAP_MS = 500;
  let isOpen = $state(false);
  let canConfirm = $state(false);

  $effect(() => {
    canConfirm = false;
    if (!isOpen) return;
    const timer = setTimeout(() => (canConfirm = true), DOUBLE_TAP_MS);
    return () => clearTimeout(timer);
  });

  function confirm(): void {
    isOpen = false;
    onconfirm();
  }
</script>

<Button {size} tone="danger" aria-haspopup="dialog" onclick={() => (isOpen = true)}>{words.open}</Button>
<Dialog title={words.title} bind:open={isOpen}>
  <p class="break-anywhere"><Sentence text={words.text} name={words.name} /></p>
  <div class="h-wrap">
    <Button onclick={() => (isOpen = false)}>{words.cancel}</Button>
    <Button tone="danger" disabled={!canConfirm} onclick={confirm}>{words.confirm}</Button>
  </div>
</Dialog>

<style>
  div {
    justify-content: flex-end;
  }
</style>
