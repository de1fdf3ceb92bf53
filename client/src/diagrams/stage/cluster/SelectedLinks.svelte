<script lang="ts">
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import { pathOf } from './route.ts';
  import type { Routes } from './routes.ts';

  /** The links of one node, one by one: what bundles leave out. */
  type Props = {
    readonly node: NodeId;
    readonly others: readonly NodeId[];
    readonly routes: Routes;
    /** True where messages of that direction are lost. */
    readonly isCut: (from: NodeId, to: NodeId) => boolean;
  };
  let { node, others, routes, isCut }: Props = $props();

  const lines = $derived(
    others.flatMap((other) => {
      const route = routes.between(node, other);
      if (route === null) return [];
      const [there, back] = [isCut(node, other), isCut(other, node)];
      const state = there && back ? 'cut' : there || back ? 'half' : 'up';
      return [{ other, state, path: pathOf(route) }];
    }),
  );
</script>

<g class="links" aria-hidden="true">
  {#each lines as line (line.other)}<path class={line.state} d={line.path} />{/each}
</g>

<style>
  path {
    fill: none;
    stroke: var(--focus);
    stroke-width: 2.5;
    opacity: 0.8;
  }
  .cut {
    stroke: var(--fail);
    stroke-dasharray: 4 8;
  }
  .half {
    stroke: var(--fail);
    stroke-dasharray: 14 6;
  }
</style>
