<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A control with its label. `width`: its share of a `Row`, in rem. */
  type Props = {
    readonly label: string;
    readonly width: number;
    /** Keeps a short field short in a row with room to spare. */
    readonly isNarrow?: boolean;
    readonly hint?: string | undefined;
    /** Gets the ID that the control must have. */
    readonly children: Snippet<[string]>;
  };
  let { label, width, isNarrow = false, hint, children }: Props = $props();
  const id = $props.id();
</script>

<div class={{ narrow: isNarrow }} style:flex="{isNarrow ? 0 : width} 1 {width}rem">
  <label class="text-strong" for={id}>{label}</label>
  {@render children(id)}
  {#if hint !== undefined}<p>{hint}</p>{/if}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: 2px;
    min-width: 0;
  }
  .narrow {
    max-width: 16rem;
  }
  label,
  p {
    color: var(--ink-soft);
    font-size: var(--text-xs);
  }
  div > :global(:is(input, select, textarea)) {
    width: 100%;
    min-height: 2.5rem;
  }
</style>
