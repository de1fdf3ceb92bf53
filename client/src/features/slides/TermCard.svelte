<script lang="ts">
  import type { Term } from '#shared/teaching/slide.ts';
  import Fitted from './Fitted.svelte';

  const { term, isNameOnly = false }: { readonly term: Term; readonly isNameOnly?: boolean } = $props();
</script>

<div class="term" data-caption>
  <Fitted maxHeight="calc(2.9 * var(--term-room, 1) * var(--unit))">
    <p dir="auto">
      <dfn>{term.name}</dfn>
      {#if !isNameOnly}<span>{term.definition}</span>{/if}
    </p>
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
    font-size: var(--type-m);
  }
  dfn:only-child {
    max-width: none;
  }
  dfn {
    flex: none;
    max-width: 42%;
    font-size: var(--type-l);
    font-style: normal;
    font-weight: 780;
    letter-spacing: -0.02em;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .term {
      --term-room: 2.4;
      padding-block: 0.35em;
    }
    p {
      display: grid;
      gap: 0;
      font-size: 1em;
    }
    dfn {
      max-width: none;
    }
  }
</style>
