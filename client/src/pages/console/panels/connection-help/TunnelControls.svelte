<script lang="ts">
  import { onMount } from 'svelte';
  import { sharedUrlOf, TUNNEL_STUDENTS_MAX, type TunnelReply } from '#shared/wire/tunnel.ts';
  import { operatorSession } from '#client/src/net/sign-in.ts';
  import { requestTunnel, type TunnelAction } from '#client/src/net/tunnel.ts';
  import Button from '#client/src/ui/Button.svelte';
  import ConfirmButton from '#client/src/ui/ConfirmButton.svelte';
  import { t } from './messages.ts';

  /** Shows whether the server is shared over the internet, and starts or stops that. */
  let { code, secret }: { readonly code: string; readonly secret: string } = $props();

  const POLL_MS = 1000;

  let reply = $state.raw<TunnelReply | null>(null);
  /** Read again with each reply, because the operator may sign in from another tab. */
  let canControl = $state(false);
  let failure = $state<string | null>(null);
  /** Only the latest request counts, so that a slow poll cannot undo a click. */
  let pending: Promise<TunnelReply | string> | null = null;

  async function send(action: TunnelAction): Promise<void> {
    if (action === 'status' && pending !== null) return;
    const request = requestTunnel(action, code, secret).catch(
      (error: Error) => error.message || t('unreachable'),
    );
    pending = request;
    const result = await request;
    if (pending !== request) return;
    pending = null;
    canControl = operatorSession.value !== null;
    failure = typeof result === 'string' ? result : null;
    reply = typeof result === 'string' ? null : result;
  }

  onMount(() => {
    void send('status');
    const timer = setInterval(() => void send('status'), POLL_MS);
    return () => clearInterval(timer);
  });
</script>

<h3>{t('sharing')}</h3>
{#if failure !== null}<p class="failure break-anywhere" role="alert">{failure}</p>{/if}
{#if reply !== null}
  {const { status } = $derived(reply)}
  {#if status.state === 'unavailable'}
    <p class="break-anywhere">{status.message}</p>
  {:else}
    <p role="status" class={['break-anywhere', { failure: status.state === 'failed' }]}>
      {#if status.state === 'on'}
        {t('on')} <b translate="no">{status.url}</b>
      {:else if status.state === 'starting'}
        {t('starting')}
      {:else if status.state === 'failed' && status.isBusy === true}
        {t('busy')}
      {:else if sharedUrlOf(status) !== null}
        {t('interrupted')}
      {:else if status.state === 'failed'}
        {status.message}
      {:else}
        {t('offer')}
      {/if}
    </p>
    <p class="break-anywhere text-s text-soft">
      <b>{t('carrier')}</b>
      {t('limits', { max: TUNNEL_STUDENTS_MAX })}
    </p>
    {#if !canControl}
      <p class="break-anywhere">{t('operatorOnly')}</p>
    {:else if status.state === 'starting' || sharedUrlOf(status) !== null}
      <ConfirmButton
        words={{
          open: t('stop.open'),
          title: t('stop.title'),
          text: t('stop.text'),
          cancel: t('stop.cancel'),
          confirm: t('stop.confirm'),
        }}
        onconfirm={() => void send('stop')}
      />
    {:else}
      <Button tone="primary" onclick={() => void send('start')}>{t('start')}</Button>
    {/if}
  {/if}
{/if}

<style>
  .failure {
    color: var(--fail);
    font-weight: 600;
  }
</style>
