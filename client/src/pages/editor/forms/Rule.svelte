<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
  import { outlineOf } from '../conditions.ts';
  import { getSession } from '../session.svelte.ts';
  import { t } from '../text/conditions/messages.ts';
  import Condition from './Condition.svelte';

  /** A fact in plain words, which opens into its form. `lead`: the first words. */
  type Props = {
    readonly lead: string;
    readonly fact: RunPredicate;
    /** If not, the words are shown only together with the form. */
    readonly isNeeded?: boolean;
    readonly onchange: (fact: RunPredicate) => void;
  };
  let { lead, fact, isNeeded = true, onchange }: Props = $props();

  const session = getSession();
  const { text, items } = $derived(outlineOf(fact, session.lesson.words.runs));
  let open = $state(false);
</script>

<details bind:open>
  <summary class="text-s break-anywhere">
    {#if isNeeded || open}
      <b>{lead}</b>
      {text}
      <Pencil size={14} aria-hidden="true" />
      {#each items as item, i (i)}<span class="item">{item}</span>{/each}
    {:else}
      <span class="folded">{t('folded')}</span>
    {/if}
  </summary>
  {#if open}<Condition {fact} {onchange} />{/if}
</details>

<style>
  summary {
    padding: var(--space-1) 0;
  }
  summary :global(svg) {
    color: var(--accent);
  }
  .folded {
    color: var(--ink-soft);
  }
  .item {
    display: list-item;
    margin-left: 2rem;
    list-style: disc;
  }
  details[open] summary {
    margin-bottom: var(--space-2);
  }
</style>
