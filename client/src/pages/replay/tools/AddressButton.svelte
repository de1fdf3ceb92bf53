<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import { copyText } from '../../../ui/copy.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { copy } from '../../../ui/icons.ts';
  import { router } from '../../../ui/router.svelte.ts';
  import { toasts } from '../../../ui/toast-list.svelte.ts';
  import { t } from '../messages.ts';

  /** Keeps the address bar at the player's position, and copies that address. */
  const { address, isShown }: { readonly address: string; readonly isShown: boolean } = $props();

  /** Safari throws after 100 changes of the address in 30 seconds. */
  const REMEMBER_EVERY_MS = 400;

  $effect(() => {
    let remembered: string | null = null;
    const timer = setInterval(() => {
      if (address !== remembered) router.remember((remembered = address));
    }, REMEMBER_EVERY_MS);
    return () => clearInterval(timer);
  });

  async function copyLink(): Promise<void> {
    if (await copyText(location.origin + address)) toasts.show(t('copied'));
    else toasts.show(t('copyFailed'), 'fail');
  }
</script>

{#if isShown}
  <Button aria-label={t('copyLink')} onclick={() => void copyLink()}>
    <span class="icon"><Icon path={copy} size={20} /></span><span class="label">{t('copyLink')}</span>
  </Button>
{/if}

<style>
  .icon {
    display: none;
  }
  @media (max-width: 40rem) {
    .icon {
      display: flex;
    }
    .label {
      display: none;
    }
  }
</style>
