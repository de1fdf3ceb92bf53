<script lang="ts">
  import type { Term } from '../../../../shared/teaching/slide.ts';
  import Fitted from './Fitted.svelte';

  const { term }: { readonly term: Term } = $props();
</script>

<div class="term">
  <Fitted maxHeight="calc(2.9 * var(--unit))">
    <p dir="auto"><dfn>{term.name}</dfn> <span>{term.definition}</span></p>
  </Fitted>
</div>

<style>
  .term {
    padding: 0.55em 1em;
    border-radius: 0.7em;
    background: var(--ink);
    color: var(--on-ink);
  }
  p {
    display: flex;
    align-items: center;
    gap: 0.9em;
    font-size: 1.08em;
  }
  dfn {
    flex: none;
    max-width: 42%;
    font-size: 1.3em;
    font-style: normal;
    font-weight: 780;
    letter-spacing: -0.02em;
  }
</style>
