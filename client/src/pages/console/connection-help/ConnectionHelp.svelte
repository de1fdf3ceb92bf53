<script lang="ts">
  import { isTunnelUrl } from '../../../../../shared/wire/tunnel.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import TunnelControls from './TunnelControls.svelte';
  import { t } from './messages.ts';

  /** What to do when phones cannot reach the server. It opens by itself when the shared address is lost. */
  type Props = { readonly clusterConsole: ClusterConsole; readonly secret: string };
  let { clusterConsole, secret }: Props = $props();

  const { classroom, joinUrl } = $derived(clusterConsole);
  const isOpen = $derived(classroom.overlay === 'connection-help');
  let previousUrl = '';
  let isAddressLost = $state(false);

  $effect(() => {
    if (joinUrl === null || joinUrl === previousUrl) return;
    if (isTunnelUrl(previousUrl)) {
      isAddressLost = true;
      classroom.setOverlay('connection-help', true);
    }
    previousUrl = joinUrl;
  });

  function setOpen(open: boolean): void {
    classroom.setOverlay('connection-help', open);
    if (!open) isAddressLost = false;
  }
</script>

<Dialog title={t('title')} bind:open={() => isOpen, setOpen}>
  {#if isAddressLost}
    <p role="alert"><b>{t('lost')}</b></p>
  {:else if !isTunnelUrl(joinUrl ?? '')}
    <ul>
      {#each ['network', 'firewall', 'campus'] as const as check (check)}<li>{t(`check.${check}`)}</li>{/each}
    </ul>
  {/if}
  <TunnelControls code={classroom.code} {secret} />
</Dialog>

<style>
  ul {
    margin: 0;
    padding-left: var(--space-5);
    font-size: var(--text-s);
    list-style: disc;
  }
</style>
