<script lang="ts">
  import type { Term } from '#shared/teaching/slide.ts';

  const { term }: { readonly term: Term } = $props();
</script>

<dl>
  <dt dir="auto">{term.name}</dt>
  <dd dir="auto">{term.definition}</dd>
</dl>

<style>
  dl {
    display: grid;
    gap: 0.2em;
    padding: 0.7em 0.9em;
    border-radius: var(--radius-l);
    background: var(--ink);
    color: var(--on-ink);
  }
  dt {
    font-size: var(--type-l);
    font-weight: 800;
    line-height: 1.15;
  }
</style>
