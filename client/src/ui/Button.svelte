<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';

  /** A button, or a link that looks like one when it has an `href`: going somewhere is a link's work. */
  type Props = Omit<HTMLButtonAttributes, 'class' | 'style' | 'onclick'> & {
    readonly onclick?: ((event: MouseEvent) => void) | undefined;
    readonly tone?: 'primary' | 'plain' | 'quiet' | 'danger';
    readonly size?: 'm' | 'l' | 's';
    readonly wide?: boolean;
    readonly href?: string | undefined;
    readonly target?: string | undefined;
    readonly icon?: Snippet;
    readonly children?: Snippet;
    element?: HTMLButtonElement | undefined;
  };

  let {
    tone = 'plain',
    size = 'm',
    wide = false,
    href,
    target,
    icon,
    children,
    type = 'button',
    element = $bindable(),
    onclick,
    ...rest
  }: Props = $props();
</script>

{#if href !== undefined}
  <a
    class={['button', tone, size, { wide }]}
    {href}
    {target}
    rel={target === '_blank' ? 'noopener' : undefined}
    aria-label={rest['aria-label']}
    {onclick}
  >
    {@render icon?.()}{#if children}<span>{@render children()}</span>{/if}
  </a>
{:else}
  <button bind:this={element} class={['button', tone, size, { wide }]} {type} {onclick} {...rest}>
    {@render icon?.()}{#if children}<span>{@render children()}</span>{/if}
  </button>
{/if}

<style>
  .button {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: var(--space-2);
    min-height: var(--target);
    min-width: var(--target);
    padding: 0 var(--space-4);
    border: 1.5px solid transparent;
    border-radius: var(--radius-m);
    font-size: var(--text-m);
    font-weight: 600;
    line-height: 1.15;
    text-align: center;
    text-decoration: none;
    cursor: pointer;
    user-select: none;
    /* Not of colours: a button that becomes usable would be hard to read on the way. */
    transition: transform var(--quick);
  }
  .button :global(svg) {
    flex: none;
  }
  .button:active:not(:disabled) {
    transform: translateY(1px);
  }
  .button:disabled {
    cursor: not-allowed;
    background: var(--sunken);
    border-color: var(--line);
    color: var(--ink-faint);
  }
  .l {
    min-height: 3.5rem;
    font-size: var(--text-l);
  }
  /* For dense desktop panels only; phones get the full size. */
  .s {
    min-height: 2.25rem;
    min-width: 2.25rem;
    padding: 0 var(--space-3);
    font-size: var(--text-s);
    border-radius: var(--radius-s);
  }
  .wide {
    width: 100%;
  }
  .primary:not(:disabled) {
    background: var(--ink);
    color: var(--on-ink);
  }
  .plain:not(:disabled) {
    background: var(--surface);
    border-color: var(--line-strong);
    color: var(--ink);
  }
  .plain:hover:not(:disabled),
  .quiet:hover:not(:disabled) {
    background: var(--sunken);
  }
  .quiet:not(:disabled) {
    background: transparent;
    color: var(--ink);
  }
  .danger:not(:disabled) {
    background: var(--fail-tint);
    border-color: var(--fail);
    color: var(--fail);
  }
  @supports (color: color-mix(in srgb, red, red)) {
    .primary:hover:not(:disabled) {
      background: color-mix(in srgb, var(--ink) 86%, var(--ground));
    }
    .danger:hover:not(:disabled) {
      background: color-mix(in srgb, var(--fail) 18%, var(--surface));
    }
  }
</style>
