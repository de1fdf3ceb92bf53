<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { OverviewState } from './overview-state.svelte.ts';

  /** A tile's button, with a line below it, and its menu while that is open. */
  type Props = {
    readonly overview: OverviewState;
    readonly key: string;
    readonly label: string;
    readonly look: 'shown' | 'to-come' | 'passed';
    readonly slideNumber?: number | undefined;
    readonly place: 'on-wall' | 'present' | null;
    /** Without it, a press opens the menu. */
    readonly onpress?: (() => void) | undefined;
    readonly children: Snippet;
    readonly caption?: Snippet;
    readonly menu: Snippet;
  };
  const { overview, key, label, look, slideNumber, place, onpress, children, caption, menu }: Props =
    $props();

  const isMenuOpen = $derived(overview.menu === key);
</script>

<li onfocusin={() => (overview.tabStop = key)}>
  <button
    type="button"
    class={[look, place, { isPart: slideNumber === undefined }]}
    tabindex={overview.tabStop === key ? 0 : -1}
    data-tile={key}
    data-slide={slideNumber}
    aria-label={label}
    aria-current={place === 'on-wall' ? 'step' : undefined}
    aria-expanded={onpress === undefined ? isMenuOpen : undefined}
    onclick={() => (onpress === undefined ? overview.toggleMenu(key) : onpress())}
  >
    {@render children()}
  </button>
  <div class="caption h-stack gap-1 text-xs">{@render caption?.()}</div>
  {#if isMenuOpen}{@render menu()}{/if}
</li>

<style>
  li {
    position: relative;
    min-width: 0;
  }
  button {
    display: block;
    width: 100%;
    aspect-ratio: 16 / 9;
    min-height: 0;
    padding: 0;
    overflow: hidden;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-s);
    background: var(--surface);
    color: var(--ink);
    text-align: start;
    cursor: pointer;
    outline-offset: 4px;
    scroll-margin-block: var(--space-6);
    touch-action: manipulation;
  }
  .isPart {
    background: var(--accent-tint);
  }
  .to-come,
  .passed {
    border-style: dashed;
  }
  .passed {
    background: var(--sunken);
    color: var(--ink-soft);
    text-decoration: line-through;
  }
  .to-come :global(canvas) {
    opacity: 0.75;
  }
  .passed :global(canvas) {
    opacity: 0.3;
  }
  button:hover,
  [aria-expanded='true'] {
    border-color: var(--accent);
  }
  .on-wall {
    box-shadow: 0 0 0 3px var(--accent);
  }
  .present {
    box-shadow: 0 0 0 3px var(--line-strong);
  }
  .caption {
    height: 2rem;
    white-space: nowrap;
  }
</style>
