<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { CrowdLayout } from '../layout/crowd.ts';

  /** Something that is measured, and then put where the layout has found room for it. */
  type Props = {
    readonly key: string;
    readonly layout: CrowdLayout;
    /** The node whose card it is. */
    readonly node?: string;
    readonly isShown?: boolean;
    readonly children: Snippet;
  };
  const { key, layout, node, isShown = true, children }: Props = $props();

  /** A label may be this much wider than its room before it wraps: scaling it down a little is easier to read. */
  const STRETCH = 1.25;
  const box = $derived(layout.boxes.get(key));
  const room = $derived(layout.rooms?.get(key));
</script>

<div
  class:node
  data-measure={key}
  data-box={box === undefined ? undefined : ''}
  data-node={node}
  style:translate="calc({box?.x ?? 0}em - 50%) calc({box?.y ?? 0}em - 50%)"
  style:max-width={room && `${room.width * STRETCH}em`}
  style:scale={room?.zoom}
  style:visibility={isShown && box !== undefined ? null : 'hidden'}
>
  {@render children()}
</div>

<style>
  div {
    position: absolute;
    top: 0;
    left: 0;
    display: grid;
    width: max-content;
  }
  .node {
    transition: translate var(--glide, 0s);
  }
</style>
