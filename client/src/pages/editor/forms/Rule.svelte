<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import type { Fact } from '../../../../../shared/teaching/fact.ts';
  import { describeFact } from '../conditions.ts';
  import Condition from './Condition.svelte';

  /** A fact as a sentence that opens into its form. `lead`: the sentence's first words. */
  type Props = { readonly lead: string; readonly fact: Fact; readonly onchange: (fact: Fact) => void };
  let { lead, fact, onchange }: Props = $props();

  let open = $state(false);
</script>

<details bind:open>
  <summary><b>{lead}</b> {describeFact(fact)}. <Pencil size={14} aria-hidden="true" /></summary>
  {#if open}<Condition {fact} {onchange} />{/if}
</details>

<style>
  summary {
    padding: var(--space-1) 0;
    font-size: var(--text-s);
    overflow-wrap: anywhere;
  }
  summary :global(svg) {
    color: var(--accent);
  }
  details[open] summary {
    margin-bottom: var(--space-2);
  }
</style>
