<script lang="ts">
  import { onMount } from 'svelte';
  import { redeemOperatorToken } from '#client/src/net/operator.ts';
  import { HttpError } from '#client/src/net/reply.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { t } from './messages.ts';

  /** Signs in with the token from the server's terminal. It shows nothing unless that fails. */
  const { token, ondone }: { readonly token: string; readonly ondone: () => void } = $props();

  let failure = $state<'refused' | 'unreachable' | null>(null);

  async function redeem(): Promise<void> {
    try {
      await redeemOperatorToken(token);
      ondone();
    } catch (error) {
      failure = error instanceof HttpError && error.code === 'not-allowed' ? 'refused' : 'unreachable';
    }
  }

  onMount(redeem);
</script>

{#if failure !== null}
  <Dialog title={t('operator.failed')} open onclose={ondone}>
    <p>{failure === 'refused' ? t('operator.refused') : t('unreachable')}</p>
    <p class="text-s text-soft">{t('operator.optional')}</p>
    <Button tone="primary" wide onclick={ondone}>{t('operator.continue')}</Button>
  </Dialog>
{/if}
