<script lang="ts">
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import type { BrowserProgress } from './browser-progress.svelte.ts';
  import { t } from './messages.ts';

  let { progress, ondelete }: { readonly progress: BrowserProgress; readonly ondelete?: () => void } =
    $props();

  let isOpen = $state(false);
  let hasFailed = $state(false);

  async function clear(): Promise<void> {
    hasFailed = await progress.clear().then(
      () => false,
      () => true,
    );
    isOpen = hasFailed;
    if (!hasFailed) ondelete?.();
  }
</script>

<Button tone="quiet" size="s" onclick={() => (isOpen = true)}>{t('clear')}</Button>

<Dialog title={t('clearTitle')} bind:open={isOpen} onclose={() => (hasFailed = false)}>
  <p>{t('clearText')}</p>
  {#if hasFailed}
    <p role="alert"><b>{t('clearFailed')}</b></p>
  {/if}
  <Button tone="danger" onclick={() => void clear()}>{t('clearConfirm')}</Button>
  <Button onclick={() => (isOpen = false)}>{t('cancel')}</Button>
</Dialog>
