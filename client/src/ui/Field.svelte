<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLInputAttributes } from 'svelte/elements';
  import LessonText from './LessonText.svelte';

  /** A labelled text input with its hint and its error; the error says what to do next. */
  type Props = Omit<HTMLInputAttributes, 'class' | 'style' | 'id' | 'value'> & {
    readonly label: string;
    readonly hint?: string | undefined;
    readonly error?: string | null;
    readonly mono?: boolean;
    /** Stands at the right of the input, for instance a button. */
    readonly aside?: Snippet;
    value?: string | undefined;
    element?: HTMLInputElement | undefined;
  };

  let {
    label,
    hint,
    error = null,
    mono = false,
    aside,
    value = $bindable(''),
    element = $bindable(),
    ...rest
  }: Props = $props();

  const id = $props.id();
  const describedBy = $derived(
    [error === null ? '' : `${id}-error`, hint === undefined ? '' : `${id}-hint`].join(' ').trim() ||
      undefined,
  );
</script>

<div class="v-stack contained gap-1">
  <label for={id}><LessonText text={label} inline /></label>
  <div class="row">
    <input
      {id}
      bind:this={element}
      bind:value
      class={{ mono }}
      aria-describedby={describedBy}
      aria-invalid={error === null ? undefined : 'true'}
      {...rest}
    />
    {@render aside?.()}
  </div>
  {#if error !== null}
    <p class="error text-fail text-strong text-s" id="{id}-error" role="alert">
      {error}
    </p>
  {/if}
  {#if hint !== undefined}<p class="hint text-s text-faint" id="{id}-hint">{hint}</p>{/if}
</div>

<style>
  label {
    font-size: var(--text-s);
    font-weight: 600;
  }
  .row {
    display: flex;
    gap: var(--space-2);
  }
  input {
    flex: 1;
    min-width: 0;
    min-height: var(--target);
    padding: 0 var(--space-3);
    border-radius: var(--radius-m);
    font-size: max(1.0625rem, 16px);
  }
  input::placeholder {
    color: var(--ink-faint);
    opacity: 1;
  }
  input[aria-invalid] {
    border-color: var(--fail);
    background: var(--fail-tint);
  }
</style>
