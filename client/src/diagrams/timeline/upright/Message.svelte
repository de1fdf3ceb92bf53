<script lang="ts">
  import type { Arrow } from '#shared/scene/timeline/model.ts';
  import SceneIcon from '../../stage/parts/SceneIcon.svelte';
  import { namedColour } from '../../stage/parts/value-colours.ts';

  /** The line of a message. It lies along the bottom of its parent, between two shares of its width. */
  type Props = {
    readonly arrow: Arrow;
    readonly from: number;
    readonly until: number;
    /** It runs down from its parent's top. */
    readonly isSloping?: boolean;
    /** The message ends here, with an arrowhead or a cross. */
    readonly hasTip: boolean;
    /** How much of it the motion has drawn, from 0 to 1. */
    readonly progress: number;
    readonly isEarlier: boolean;
  };
  const { arrow, from, until, isSloping = false, hasTip, progress, isEarlier }: Props = $props();

  const isStopped = $derived(arrow.fate === 'stopped' || arrow.fate === 'node-down');
  const reached = $derived(from + (until - from) * progress);
</script>

{#if progress > 0}
  <div
    class={['message', { leftwards: until < from, sloping: isSloping, earlier: isEarlier }]}
    data-arrow={hasTip ? arrow.fate : null}
    style:left="{100 * Math.min(from, reached)}%"
    style:width="{100 * Math.abs(reached - from)}%"
    style:--value={namedColour(arrow.values[0]?.text ?? '')}
  >
    {#if isSloping}
      <svg class="slope"><line x2="100%" y2="{100 * progress}%" /></svg>
    {:else if hasTip && isStopped && progress === 1}
      <span class="cross"><SceneIcon name="refused" /></span>
    {:else if hasTip}
      <span class="head"></span>
    {/if}
  </div>
{/if}

<style>
  .message {
    position: absolute;
    bottom: 0.5em;
    border-top: 2px solid;
    color: var(--value, var(--accent));
  }
  [data-arrow='in-flight'] {
    border-top-style: dashed;
  }
  .leftwards {
    scale: -1 1;
  }
  .earlier {
    opacity: 0.5;
  }
  .sloping {
    top: calc(-0.5em - 1px);
    bottom: calc(0.5em + 1px);
    border: 0;
  }
  .slope {
    display: block;
    width: 100%;
    height: 100%;
    overflow: visible;
    stroke: currentColor;
    stroke-linecap: round;
    stroke-width: 2px;
  }
  .head,
  .cross {
    position: absolute;
    top: -1px;
    right: -1px;
  }
  .head {
    width: 0.7em;
    height: 0.7em;
    background: currentColor;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
    translate: 0 -50%;
  }
  .cross {
    display: grid;
    place-items: center;
    width: 1.25em;
    height: 1.25em;
    border-radius: 50%;
    background: var(--fail);
    box-shadow: 0 0 0 0.1em var(--sunken);
    color: var(--on-ink);
    translate: 50% -50%;
  }
  .cross :global(svg) {
    width: 0.8em;
    height: 0.8em;
    margin: 0;
  }
</style>
