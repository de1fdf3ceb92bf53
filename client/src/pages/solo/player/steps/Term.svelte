<script lang="ts">
  import type { Term } from '#shared/teaching/slide.ts';

  /** The term that the lesson teaches. */
  const { term }: { readonly term: Term } = $props();
</script>

<dl class="callout tint-accent" dir="auto">
  <dt class="text-accent">{term.name}</dt>
  <dd>{term.definition}</dd>
</dl>

<style>
  dt {
    font-weight: 740;
  }
</style>
