<script lang="ts">
  import TextInput from '../fields/TextInput.svelte';
  import { getSession } from '../session.svelte.ts';
  import { hasPrivateCharacter } from '../symbol-font.ts';
  import { t } from './messages.ts';
  import type { WordField } from './word-field.ts';

  /** A field of a slide's form, with the draft's problem if that is in it. */
  let { field }: { readonly field: WordField } = $props();

  const session = getSession();
  const { place, label, value, write, rows = 1, hint, placeholder } = $derived(field);
  const problem = $derived(session.problem?.place === place ? session.problem : null);
  const highlights = $derived(session.highlightsOf(session.selected, field));
</script>

<div
  class={['v-stack contained gap-1', { wrong: problem !== null, hasHighlights: highlights.length > 0 }]}
  data-place={place}
>
  <TextInput
    {label}
    {value}
    {rows}
    {placeholder}
    {highlights}
    {...hint !== undefined && { hint }}
    onchange={write}
  />
  {#if problem !== null}
    <p class="text-fail text-strong break-anywhere text-s">{label}: {problem.text}</p>
  {/if}
  {#if hasPrivateCharacter(value ?? '')}
    <p class="text-info text-strong text-s">
      {t('privateCharacter')}
    </p>
  {/if}
</div>

<style>
  div {
    flex: 1 1 10rem;
  }
  .hasHighlights :global(:is(input, textarea)) {
    border-color: var(--info);
    box-shadow: 0 0 0 1px var(--info);
  }
  .wrong :global(:is(input, textarea)) {
    border-color: var(--fail);
  }
</style>
