<script lang="ts">
  import Labelled from './Labelled.svelte';

  type Props = {
    readonly label: string;
    readonly value: string | undefined;
    readonly onchange: (text: string) => void;
    readonly onblur?: () => void;
    /** More than one for a text that wraps. */
    readonly rows?: number;
    readonly width?: number;
    readonly hint?: string;
    readonly placeholder?: string | undefined;
    readonly suggestions?: readonly string[];
  };
  let {
    label,
    value = '',
    onchange,
    onblur,
    rows = 1,
    width = 12,
    hint,
    placeholder,
    suggestions,
  }: Props = $props();
</script>

<Labelled {label} {width} {hint}>
  {#snippet children(id)}
    {#if rows > 1}
      <textarea
        {id}
        {rows}
        {value}
        {placeholder}
        {onblur}
        oninput={({ currentTarget }) => onchange(currentTarget.value)}></textarea>
    {:else}
      <input
        {id}
        {value}
        {placeholder}
        {onblur}
        autocomplete="off"
        list={suggestions === undefined ? undefined : `${id}-list`}
        oninput={({ currentTarget }) => onchange(currentTarget.value)}
      />
      {#if suggestions !== undefined}
        <datalist id="{id}-list">
          {#each suggestions as suggestion (suggestion)}<option value={suggestion}></option>{/each}
        </datalist>
      {/if}
    {/if}
  {/snippet}
</Labelled>

<style>
  textarea {
    padding-block: var(--space-2);
    resize: vertical;
    field-sizing: content;
  }
  ::placeholder {
    color: var(--ink-faint);
    opacity: 1;
  }
</style>
