<script lang="ts">
  import Button from '#client/src/ui/Button.svelte';

  /** The buttons that end a class or a lesson. */
  type Props = {
    readonly labels: { readonly cancel: string; readonly confirm: string };
    readonly oncancel: () => void;
    readonly onconfirm: () => void;
  };
  let { labels, oncancel, onconfirm }: Props = $props();

  function confirm({ detail }: MouseEvent): void {
    // The second half of a double click on whatever opened the dialog is not an answer.
    if (detail <= 1) onconfirm();
  }
</script>

<div class="h-wrap">
  <Button onclick={oncancel}>{labels.cancel}</Button>
  <Button tone="danger" onclick={confirm}>{labels.confirm}</Button>
</div>

<style>
  div {
    justify-content: flex-end;
  }
</style>
