<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = { readonly title: string; readonly text?: string; readonly children: Snippet };
  let { title, text, children }: Props = $props();
  const id = $props.id();
</script>

<section class="card" aria-labelledby={id}>
  <header>
    <h2 {id}>{title}</h2>
    {#if text !== undefined}<p>{text}</p>{/if}
  </header>
  {@render children()}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4);
  }
  h2 {
    font-size: var(--text-l);
  }
  p {
    margin-top: var(--space-1);
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
</style>
