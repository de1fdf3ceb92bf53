<script lang="ts">
  import type { SideReport } from '../../../../../shared/analysis/situation.ts';
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import { clusterWords as words } from './words.ts';
  import { describeBundle, describeState } from './describe.ts';
  import KeyServices from './KeyServices.svelte';
  import type { NetworkView } from './network-view.ts';

  /** The whole picture as a list, for people who hear it. */
  type Props = {
    readonly networkView: NetworkView;
    readonly sides: readonly SideReport[];
    readonly names: Readonly<Record<NodeId, string>>;
  };
  let { networkView, sides, names }: Props = $props();
  const nodes = $derived(new Map(networkView.nodes.map((node) => [node.id, node])));
</script>

<section class="unseen" aria-label={words.asText}>
  {#each sides as side (side.nodes[0])}
    <p>{side.groups.map(words.group).join(', ')}: {side.text}</p>
    <KeyServices keys={side.keys} most={Infinity} />
  {/each}
  <ul>
    {#each networkView.groups as group (group.name)}
      <li>
        {words.groupWithCount(group.name, group.nodes.length)}
        <ul>
          {#each group.nodes as id (id)}
            {@const node = nodes.get(id)}
            {#if node}<li>{[id, names[id], ...describeState(node)].filter(Boolean).join(', ')}</li>{/if}
          {/each}
        </ul>
      </li>
    {/each}
    {#each networkView.bundles as bundle (`${bundle.a} ${bundle.b}`)}
      <li>{describeBundle(bundle, networkView)}</li>
    {/each}
  </ul>
</section>
