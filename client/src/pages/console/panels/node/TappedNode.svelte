<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { isCut } from '#client/src/moments/faults.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Refused from '../../frame/Refused.svelte';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import NodeFaults from './NodeFaults.svelte';
  import { t } from './messages.ts';
  import OneWayCuts from './OneWayCuts.svelte';
  import QuickRequests from './QuickRequests.svelte';
  import { roleLabel } from '#client/src/diagrams/status/labels.ts';

  /** The faults of the node that was tapped in the picture. It stays above the guide until the next cut or heal. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const { commands, inspection } = $derived(clusterConsole);
  const isPartitioned = $derived(clusterConsole.faults.some(isCut));
  const wasPartitioned = untrack(() => isPartitioned);
  const opener = document.activeElement;
  let element = $state<HTMLElement>();

  onMount(() => element?.focus());
  $effect(() => {
    if (isPartitioned !== wasPartitioned) untrack(close);
  });

  function close(): void {
    if (opener instanceof HTMLElement && element?.contains(document.activeElement) === true) opener.focus();
    clusterConsole.select(null);
  }

  function onkeydown({ key, target }: KeyboardEvent): void {
    if (key === 'Escape' && target instanceof Element && target.closest('dialog') === null) close();
  }
</script>

<svelte:window {onkeydown} />

{#if inspection !== null}
  {const { node, machine, role } = $derived(inspection)}
  {const control = $derived(`node ${node}`)}
  {const hasQuickControls = $derived(
    machine !== 'down' && clusterConsole.classroom.whatIfs.fiveNodes !== undefined,
  )}
  <section class="v-stack gap-1" aria-label={t('title')} tabindex="-1" bind:this={element}>
    <header>
      <h2>
        <span translate="no">{node}</span>: {machine === 'up' ? roleLabel(role) : t(`machine.${machine}`)}
      </h2>
      <Button size="s" tone="quiet" onclick={() => clusterConsole.select(node)}>{t('inspect')}</Button>
      <Button size="s" tone="quiet" onclick={close}>{common('close')}</Button>
    </header>
    {#if hasQuickControls}
      <QuickRequests {clusterConsole} {node} {control} />
    {/if}
    <NodeFaults {node} {machine} isCompact oncommand={(command) => void commands.send(control, command)} />
    {#if hasQuickControls}
      <OneWayCuts {clusterConsole} {node} {control} />
    {/if}
    <Refused {commands} {control} />
  </section>
{/if}

<style>
  section {
    padding-bottom: var(--space-3);
    border-bottom: 1px solid var(--line);
    outline: none;
  }
  header {
    display: flex;
    align-items: center;
  }
  h2 {
    flex: 1;
    font-size: var(--text-s);
  }
</style>
