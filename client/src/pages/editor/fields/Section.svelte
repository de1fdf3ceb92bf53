<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = { readonly title: string; readonly text?: string; readonly children: Snippet };
  let { title, text, children }: Props = $props();
  const id = $props.id();
</script>

<section class="card v-stack contained gap-4" aria-labelledby={id}>
  <header>
    <h2 {id}>{title}</h2>
    {#if text !== undefined}<p>{text}</p>{/if}
  </header>
  {@render children()}
</section>

<style>
  h2 {
    font-size: var(--text-l);
  }
  p {
    margin-top: var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
</style>
