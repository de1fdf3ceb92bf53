<script lang="ts">
  import type { NodeId } from '#shared/sim/operation.ts';
  import Button from '#client/src/ui/Button.svelte';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import { t } from './messages.ts';

  /** Makes the link to one other node fail in one direction. It has a button for each, so it suits only a few nodes. */
  type Props = { readonly clusterConsole: ClusterConsole; readonly node: NodeId; readonly control: string };
  const { clusterConsole, node, control }: Props = $props();

  const id = $props.id();
  const others = $derived(clusterConsole.roster.map((row) => row.node).filter((other) => other !== node));

  function cutTo(other: NodeId): void {
    const link = { from: { nodes: [node] }, to: { nodes: [other] }, oneWay: true };
    void clusterConsole.commands.send(control, { kind: 'cut', ...link });
  }
</script>

<div class="h-stack gap-1" role="group" aria-labelledby={id}>
  <span class="text-s" {id}>{t('dropMessagesTo')}</span>
  {#each others as other (other)}
    <Button size="s" onclick={() => cutTo(other)}><span translate="no">{other}</span></Button>
  {/each}
</div>
