<script lang="ts">
  import type { Term } from '#shared/teaching/slide.ts';

  /** The term opens its definition, as it does on the wall. */
  const { term }: { readonly term: Term } = $props();
</script>

<dl dir="auto">
  <dt class="text-accent">{term.name}</dt>
  <dd>{term.definition}</dd>
</dl>

<style>
  dt,
  dd {
    display: inline;
  }
  dt {
    font-weight: 780;
  }
  dt::after {
    content: '.';
  }
</style>
