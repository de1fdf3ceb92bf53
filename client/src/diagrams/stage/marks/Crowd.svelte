<script lang="ts">
  import type { SceneNode } from '#shared/scene/model.ts';
  import type { NodeId } from '#shared/sim/operation.ts';
  import type { Layout } from '../layout/arrange.ts';
  import SceneIcon from '../parts/SceneIcon.svelte';
  import { swatchStyle, textsOf, type Swatches } from './crowd-values.ts';

  /** Too many nodes for cards: each is a disc or a dot in the colour of its value. */
  type Props = {
    readonly cards: ReadonlyMap<NodeId, SceneNode>;
    readonly layout: Layout;
    readonly swatches: Swatches;
  };
  const { cards, layout, swatches }: Props = $props();

  /** The diameter that has room for a node's number, and the spacing that has room for names. */
  const NUMBERED_MIN = 1.2;
  const NAMED_MIN = 3.1;
  /** From n10 on, a disc has room for the number only. */
  const SHORT_IDS_MAX = 9;
  const isNumbered = $derived(layout.diameter >= NUMBERED_MIN);
  const isNamed = $derived(layout.spacing >= NAMED_MIN);
  const nodes = $derived(
    [...layout.nodes].flatMap(([id, { x, y }]) => {
      const node = cards.get(id);
      if (node === undefined) return [];
      const swatch = swatchStyle(textsOf(node), swatches);
      return [{ id, node, isFilled: swatch !== '', style: `translate: ${x}em ${y}em; ${swatch}` }];
    }),
  );
</script>

<div
  class="crowd {layout.detail}"
  style:--diameter="{layout.diameter}em"
  style:--spacing={Math.min(6, layout.spacing)}
>
  {#each nodes as { id, node, isFilled, style } (id)}
    <div
      class="node {node.status}"
      class:marked={node.isLeader || node.isFocused || node.requests.length > 0}
      class:filled={isFilled}
      data-node={id}
      {style}
    >
      {#if node.status === 'crashed'}<SceneIcon name="refused" />
      {:else if node.status === 'frozen'}<SceneIcon name="frozen" />
      {:else if isNumbered}<span class="number"
          >{cards.size > SHORT_IDS_MAX ? id.replace(/^n(?=\d+$)/, '') : id}</span
        >{/if}
      {#if node.isLeader}<span class="crown"><SceneIcon name="leader" /></span>{/if}
      {#if node.label !== id && isNamed}<bdi>{node.label}</bdi>{/if}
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
  /* Arrows pass under discs and their names, but dots are too close together for that. */
  .disc {
    z-index: 1;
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
  .number {
    font-size: min(1em, 0.55 * var(--diameter));
  }
  .filled {
    color: #fff;
    text-shadow: 0 0 0.1em #000;
  }
  .node :global(svg) {
    max-width: calc(0.7 * var(--diameter));
    margin: 0;
  }
  .marked {
    z-index: 1;
    outline: 0.13em solid var(--ink);
    outline-offset: 0.06em;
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
    top: calc(100% + 0.15em);
    max-width: 4.2em;
    font-size: min(1em, var(--spacing) * 0.22em);
    overflow: hidden;
    border-radius: 0.3em;
    background: var(--surface);
    font-weight: 500;
    line-height: 1.1;
    padding-inline: 0.2em;
    text-overflow: ellipsis;
  }
</style>
