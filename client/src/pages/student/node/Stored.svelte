<script lang="ts">
  import { valueText } from '../../../../../shared/describe/values.ts';
  import type { Value } from '../../../../../shared/sim/operation.ts';

  /** One stored value: a text, or a set of items as chips. */
  type Props = { readonly value: Value | readonly Value[]; readonly large?: boolean };
  let { value, large = false }: Props = $props();
</script>

{#if Array.isArray(value) && value.length > 0}
  <ul class={{ large }}>
    {#each value as item, index (index)}<li>{valueText(item as Value)}</li>{/each}
  </ul>
{:else}
  <p class={{ large }}>{valueText(value)}</p>
{/if}

<style>
  p {
    overflow-wrap: anywhere;
    font-weight: 650;
  }
  p.large {
    font-size: var(--text-xl);
    line-height: 1.25;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
    padding-top: 2px;
  }
  li {
    padding: 1px var(--space-3);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-pill);
    background: var(--surface);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
</style>
