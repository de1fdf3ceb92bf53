<script lang="ts">
  import type { Snippet } from 'svelte';

  /** One line of an upright history: a label above a track on which time runs from 0 to 1. */
  type Props = {
    /** Where the label begins, unless it is too long for that. */
    readonly indent: number;
    /** The dots of earlier lines, whose dotted lines run down through this one. */
    readonly drops?: readonly { readonly at: number; readonly isImpossible?: boolean }[];
    readonly label: Snippet;
    readonly children?: Snippet | undefined;
  };
  const { indent, drops = [], label, children }: Props = $props();

  /** From here on, a label that wraps keeps to the right, near its bar. */
  const LATE = 0.3;
</script>

<div class="line">
  {#each drops as { at, isImpossible }, i (i)}
    <div class={['drop', { impossible: isImpossible }]} style:left="{100 * at}%"></div>
  {/each}
  <div class="heading">
    <span style:width="{100 * indent}%"></span>
    <div class={['label', { late: indent > LATE }]}>{@render label()}</div>
  </div>
  {#if children !== undefined}<div class="track">{@render children()}</div>{/if}
</div>

<style>
  .line,
  .track {
    position: relative;
  }
  .line {
    padding-bottom: 0.4em;
  }
  .heading {
    display: flex;
  }
  .label {
    position: relative;
    z-index: 1;
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 0.1em 0.35em;
    align-items: center;
    max-width: 100%;
    background: var(--surface);
    overflow-wrap: anywhere;
  }
  .late {
    justify-content: end;
  }
  .track {
    display: flow-root;
    margin-top: 0.15em;
  }
  .drop {
    position: absolute;
    inset-block: 0;
    border-left: 2px dotted var(--line-strong);
    translate: -50%;
  }
  .impossible {
    border-color: var(--fail);
  }
</style>
