<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from '#client/src/ui/Button.svelte';
  import { t } from './messages.ts';

  /** Says what has been corrected, beside the button that takes it back. */
  const { children, onundo }: { readonly children: Snippet; readonly onundo: () => void } = $props();

  const id = $props.id();
</script>

<div class="callout tint-accent h-stack">
  <p {id}>{@render children()}</p>
  <Button size="s" aria-describedby={id} onclick={onundo}>{t('undo')}</Button>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr) max-content;
  }
  p {
    line-height: 1.35;
  }
  p :global(b) {
    display: block;
  }
</style>
