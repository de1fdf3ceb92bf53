<script lang="ts">
  import type { SceneNode } from '../../../../../shared/scene/model.ts';
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import type { Layout } from '../layout/arrange.ts';
  import SceneIcon from '../parts/SceneIcon.svelte';
  import { swatchesOf, swatchStyle, valuesOf } from './crowd-values.ts';

  /** Too many nodes for cards: each is a disc or a dot in the colour of its value. */
  const { cards, layout }: { readonly cards: ReadonlyMap<NodeId, SceneNode>; readonly layout: Layout } =
    $props();

  /** The diameter that has room for a node's number, and the spacing that has room for names. */
  const NUMBERED_MIN = 1.5;
  const NAMED_MIN = 4.6;
  /** From n10 on, a disc has room for the number only. */
  const SHORT_IDS_MAX = 9;
  const swatches = $derived(swatchesOf(cards.values()));
</script>

<div class="crowd" style:--diameter="{layout.diameter}em">
  {#each cards as [id, node] (id)}
    {@const point = layout.nodes.get(id)}
    {@const values = valuesOf(node)}
    <div
      class={[
        'node',
        node.status,
        { leader: node.isLeader, focused: node.isFocused, filled: values.length > 0 },
      ]}
      data-node={id}
      style="translate: {point?.x ?? 0}em {point?.y ?? 0}em; {swatchStyle(values, swatches)}"
    >
      {#if node.status === 'crashed'}<SceneIcon name="refused" />
      {:else if node.status === 'frozen'}<SceneIcon name="frozen" />
      {:else if layout.diameter >= NUMBERED_MIN}{cards.size > SHORT_IDS_MAX
          ? id.replace(/^n(?=\d+$)/, '')
          : id}{/if}
      {#if node.isLeader}<span class="crown"><SceneIcon name="leader" /></span>{/if}
      {#if node.label !== id && layout.spacing >= NAMED_MIN}<bdi>{node.label}</bdi>{/if}
    </div>
  {/each}
</div>

<style>
  .crowd,
  .node {
    position: absolute;
    top: 0;
    left: 0;
  }
  .node {
    display: grid;
    place-content: center;
    width: var(--diameter);
    height: var(--diameter);
    margin: calc(var(--diameter) / -2);
    border: 0.07em solid var(--line-strong);
    border-radius: 50%;
    background: var(--surface);
    font-weight: 700;
    white-space: nowrap;
    transition: translate var(--glide, 0s);
  }
  .filled {
    color: #fff;
    text-shadow: 0 0 0.15em #000;
  }
  .node :global(svg) {
    max-width: calc(0.7 * var(--diameter));
    margin: 0;
  }
  .leader,
  .focused {
    z-index: 1;
    outline: 0.15em solid var(--ink);
  }
  .crashed,
  .frozen,
  .spare {
    border-style: dashed;
    opacity: 0.6;
  }
  .crown,
  bdi {
    position: absolute;
    left: 50%;
    color: var(--ink);
    text-shadow: none;
    translate: -50%;
  }
  .crown {
    bottom: 100%;
    line-height: 1;
  }
  .crown :global(svg) {
    max-width: none;
    fill: currentColor;
  }
  bdi {
    top: 100%;
    max-width: 4.4em;
    overflow: hidden;
    font-weight: 500;
    text-overflow: ellipsis;
  }
</style>
