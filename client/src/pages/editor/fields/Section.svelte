<script lang="ts">
  import type { Snippet } from 'svelte';

  type Props = { readonly title: string; readonly text?: string; readonly children: Snippet };
  let { title, text, children }: Props = $props();
  const id = $props.id();
</script>

<section class="card v-stack contained gap-4" aria-labelledby={id}>
  <header>
    <h2 class="text-l" {id}>{title}</h2>
    {#if text !== undefined}<p class="text-s text-soft">{text}</p>{/if}
  </header>
  {@render children()}
</section>

<style>
  p {
    margin-top: var(--space-1);
  }
</style>
