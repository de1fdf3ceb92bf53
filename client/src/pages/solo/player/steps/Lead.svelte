<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { announce } from '../../../../ui/announce.svelte.ts';

  /** The heading of a step, which screen readers announce. */
  const { text, children }: { readonly text: string; readonly children?: Snippet } = $props();

  onMount(() => announce(text));
</script>

<div data-area="lead">
  <h2 dir="auto">{text}</h2>
  {@render children?.()}
</div>
