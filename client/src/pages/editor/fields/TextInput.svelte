<script lang="ts">
  import Highlights from './Highlights.svelte';
  import Labelled from './Labelled.svelte';
  import type { TextRange } from './text-range.ts';
  import { t } from './messages.ts';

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
    /** Words to check, in the order of the text. */
    readonly highlights?: readonly TextRange[];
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
    highlights = [],
  }: Props = $props();

  const isHighlighted = $derived(highlights.length > 0);
  let scrollLeft = $state(0);
</script>

<Labelled {label} {width} {hint}>
  {#snippet children(id)}
    {const describedBy = $derived(isHighlighted ? `${id}-highlights` : undefined)}
    <div class={{ isHighlighted }}>
      {#if isHighlighted}
        <Highlights text={value} ranges={highlights} wraps={rows > 1} {scrollLeft} />
        <span id={describedBy} hidden>
          {t('highlighted', {
            words: highlights.map(({ start, end }) => value.slice(start, end)).join(', '),
          })}
        </span>
      {/if}
      {#if rows > 1}
        <textarea
          {id}
          {rows}
          aria-describedby={describedBy}
          {value}
          {placeholder}
          {onblur}
          oninput={({ currentTarget }) => onchange(currentTarget.value)}
        ></textarea>
      {:else}
        <input
          {id}
          {value}
          {placeholder}
          {onblur}
          autocomplete="off"
          aria-describedby={describedBy}
          onscroll={({ currentTarget }) => (scrollLeft = currentTarget.scrollLeft)}
          list={suggestions === undefined ? undefined : `${id}-list`}
          oninput={({ currentTarget }) => onchange(currentTarget.value)}
        />
        {#if suggestions !== undefined}
          <datalist id="{id}-list">
            {#each suggestions as suggestion (suggestion)}<option value={suggestion}></option>{/each}
          </datalist>
        {/if}
      {/if}
    </div>
  {/snippet}
</Labelled>

<style>
  /* The highlights are behind the field. They stretch it to its whole text, so that it never scrolls away from them. */
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  input,
  textarea {
    position: relative;
    grid-area: 1 / 1;
    width: 100%;
    min-height: 2.5rem;
  }
  .isHighlighted :is(input, textarea) {
    overflow: hidden;
    background: transparent;
    resize: none;
  }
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
