<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Shortcuts } from './shortcuts.svelte.ts';

  /** A button that shows its shortcut. On a phone it shows the icon above the label instead. */
  type Props = {
    readonly shortcuts: Shortcuts;
    readonly key: string;
    readonly onclick: () => void;
    /** Makes it a toggle button. */
    readonly pressed?: boolean;
    readonly disabled?: boolean;
    /** Styled as pressed, for a button whose label already gives its state. */
    readonly lit?: boolean;
    readonly title?: string;
    readonly strong?: boolean;
    readonly danger?: boolean;
    /** Borderless, for use inside a larger control. `label` is its accessible name. */
    readonly bare?: boolean;
    readonly label?: string;
    readonly icon?: Snippet;
    readonly children?: Snippet;
  };
  let {
    shortcuts,
    key,
    onclick,
    pressed,
    lit = false,
    disabled = false,
    title,
    strong = false,
    danger = false,
    bare = false,
    label,
    icon,
    children,
  }: Props = $props();

  const shown = $derived(shortcuts.labelOf(key));
</script>

<button
  type="button"
  class={{ strong, danger, bare, lit }}
  {disabled}
  {title}
  {onclick}
  aria-label={label}
  aria-pressed={pressed}
  aria-keyshortcuts={shown}
>
  {#if icon}<span class="icon" aria-hidden="true">{@render icon()}</span>{/if}
  {#if children}<span class="word">{@render children()}</span>{/if}
  {#if shown !== undefined}<kbd aria-hidden="true">{shown}</kbd>{/if}
</button>

<style>
  button {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: 0.4rem;
    min-height: 2.75rem;
    padding: 0 0.65rem;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--text-s);
    font-weight: 650;
    line-height: 1.1;
    cursor: pointer;
  }
  button:hover:not(:disabled) {
    background: var(--sunken);
  }
  button:disabled {
    border-color: var(--line);
    background: var(--sunken);
    color: var(--ink-faint);
    cursor: not-allowed;
  }
  button[aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent-tint);
    box-shadow: inset 0 -3px 0 var(--accent);
  }
  .strong:not(:disabled) {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
    min-width: 8.75rem;
  }
  .strong:hover:not(:disabled) {
    background: color-mix(in srgb, var(--ink) 86%, var(--ground));
  }
  .strong.lit:not(:disabled) {
    border-color: var(--info);
    background: var(--info-tint);
    color: var(--info);
    box-shadow: none;
  }
  .danger:not(:disabled) {
    border-color: var(--fail);
    color: var(--fail);
  }
  .bare {
    min-width: 2.75rem;
    padding: 0 var(--space-2);
    border-color: transparent;
    background: none;
  }
  .icon {
    display: grid;
    place-items: center;
  }
  kbd {
    min-width: 1.35rem;
    padding: 1px 4px;
    border: 1px solid currentColor;
    border-radius: 4px;
    font-size: 0.6875rem;
    font-weight: 600;
    text-align: center;
    opacity: 0.85;
  }
  @media (max-width: 88rem) {
    button {
      gap: 0.3rem;
      padding: 0 0.5rem;
      font-size: 0.875rem;
    }
    .strong:not(:disabled) {
      min-width: 8rem;
    }
  }
  @media (max-width: 64rem) {
    button {
      flex-direction: column;
      gap: 2px;
      min-width: 0;
      min-height: 3.25rem;
      padding: var(--space-1);
      font-size: var(--text-xs);
    }
    .strong:not(:disabled) {
      min-width: 0;
    }
    .bare {
      min-width: 2.75rem;
    }
    kbd {
      display: none;
    }
  }
  @media (max-width: 22rem) {
    button {
      padding-inline: 0;
      font-size: 0.6875rem;
      letter-spacing: -0.02em;
    }
  }
</style>
