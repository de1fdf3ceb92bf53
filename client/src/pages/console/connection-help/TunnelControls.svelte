<script lang="ts">
  import { onMount } from 'svelte';
  import type { TunnelReply } from '../../../../../shared/wire/tunnel.ts';
  import { requestTunnel, type TunnelAction } from '../../../net/tunnel.ts';
  import Button from '../../../ui/Button.svelte';
  import ConfirmButton from '../../../ui/ConfirmButton.svelte';
  import { connectionHelpWords as words } from './words.ts';

  /** Shows whether the server is shared over the internet, and starts or stops that. */
  let { code, secret }: { readonly code: string; readonly secret: string } = $props();

  const POLL_MS = 1000;

  let reply = $state.raw<TunnelReply | null>(null);
  let failure = $state<string | null>(null);
  /** Only the latest request counts, so that a slow poll cannot undo a click. */
  let pending: Promise<TunnelReply | string> | null = null;

  async function send(action: TunnelAction): Promise<void> {
    if (action === 'status' && pending !== null) return;
    const request = requestTunnel(action, code, secret).catch(
      (error: Error) => error.message || words.unreachable,
    );
    pending = request;
    const result = await request;
    if (pending !== request) return;
    pending = null;
    failure = typeof result === 'string' ? result : null;
    reply = typeof result === 'string' ? null : result;
  }

  onMount(() => {
    void send('status');
    const timer = setInterval(() => void send('status'), POLL_MS);
    return () => clearInterval(timer);
  });
</script>

<h3>{words.sharing}</h3>
{#if failure !== null}<p class="failure" role="alert">{failure}</p>{/if}
{#if reply !== null}
  {@const { status, canControl } = reply}
  {#if status.state === 'unavailable'}
    <p>{status.message}</p>
  {:else}
    <p role="status" class={{ failure: status.state === 'failed' }}>
      {#if status.state === 'on'}{words.on} <b translate="no">{status.url}</b>
      {:else if status.state === 'starting'}{words.starting}
      {:else if status.state === 'failed'}{status.message}
      {:else}{words.offer}{/if}
    </p>
    <p class="terms"><b>{words.carrier}</b> {words.limits}</p>
    {#if !canControl}
      <p>{words.localOnly}</p>
    {:else if status.state === 'on' || status.state === 'starting'}
      <ConfirmButton words={words.stop} onconfirm={() => void send('stop')} />
    {:else}
      <Button tone="primary" onclick={() => void send('start')}>{words.start}</Button>
    {/if}
  {/if}
{/if}

<style>
  p {
    overflow-wrap: anywhere;
  }
  .terms {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  .failure {
    color: var(--fail);
    font-weight: 600;
  }
</style>
