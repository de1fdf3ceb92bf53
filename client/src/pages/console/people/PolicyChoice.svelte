<script lang="ts">
  import type { LossPolicy } from '#shared/engine/command.ts';
  import { policyWords as words } from './words.ts';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import Segmented from '../../../ui/Segmented.svelte';
  import Refused from '../shell/Refused.svelte';

  /** Selects what happens to a node when its student's browser disconnects. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const policy = $derived(clusterConsole.class?.onLoss ?? 'keep');
  const options = (['keep', 'pause', 'crash'] as const).map((value) => ({ value, label: words[value][0] }));

  function choose(onLoss: LossPolicy): void {
    if (onLoss !== policy) void clusterConsole.commands.send('policy', { kind: 'policy', onLoss });
  }
</script>

<div class="v-stack gap-1">
  <Segmented label={words.title} compact {options} bind:value={() => policy, choose} />
  <p class="text-xs text-faint">{words[policy][1]}</p>
  <Refused commands={clusterConsole.commands} control="policy" />
</div>
