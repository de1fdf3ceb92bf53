<script lang="ts">
  import TextInput from '../fields/TextInput.svelte';
  import { getSession } from '../session.svelte.ts';
  import type { WordField } from './word-field.ts';

  /** A field of a slide's form, with the draft's problem if that is in it. */
  let { field }: { readonly field: WordField } = $props();

  const session = getSession();
  const { place, label, value, write, rows = 1, hint, placeholder } = $derived(field);
  const problem = $derived(session.problem?.place === place ? session.problem : null);
  const isToReread = $derived.by(() => {
    const { marked, selected, earlierWords } = session;
    return marked.includes(selected) && earlierWords.isUnchanged(selected.id, field);
  });
</script>

<div class={['v-stack contained gap-1', { wrong: problem !== null, isToReread }]} data-place={place}>
  <TextInput {label} {value} {rows} {placeholder} {...hint !== undefined && { hint }} onchange={write} />
  {#if problem !== null}<p class="text-fail text-strong break-anywhere text-s">
      {label}: {problem.text}
    </p>{/if}
</div>

<style>
  div {
    flex: 1 1 10rem;
  }
  .isToReread :global(:is(input, textarea)) {
    border-color: var(--info);
    background: var(--info-tint);
  }
  .wrong :global(:is(input, textarea)) {
    border-color: var(--fail);
  }
</style>
