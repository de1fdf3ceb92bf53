<script lang="ts">
  import { problemOf } from '#client/src/features/sign-in/problem.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { toasts } from '#client/src/ui/toast-list.svelte.ts';
  import type { Deletion } from './deletions.ts';
  import { t } from './messages.ts';

  let { deletion = $bindable() }: { deletion: Deletion | null } = $props();

  function confirm(): void {
    const confirmed = deletion;
    deletion = null;
    confirmed?.run().catch((error: unknown) => toasts.show(problemOf(error), 'fail'));
  }
</script>

{#if deletion !== null}
  <Dialog title={deletion.title} open onclose={() => (deletion = null)}>
    <p>{deletion.text}</p>
    <div class="buttons h-wrap">
      <Button onclick={() => (deletion = null)}>{t('cancel')}</Button>
      <Button tone="danger" onclick={confirm}>{t('delete')}</Button>
    </div>
  </Dialog>
{/if}

<style>
  .buttons {
    justify-content: flex-end;
  }
</style>
