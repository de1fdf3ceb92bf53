<script lang="ts">
  import type { Term } from '#shared/teaching/slide.ts';
  import Fitted from './Fitted.svelte';

  /** The last beat of a result: why it came out that way, and what that is called. */
  const { term, why }: { readonly term: Term; readonly why: string } = $props();
</script>

<Fitted>
  <div class="slide">
    <div class="term">
      <h2 dir="auto"><dfn>{term.name}</dfn></h2>
      <p dir="auto">{term.definition}</p>
    </div>
    <p class="why" dir="auto" data-caption>{why}</p>
  </div>
</Fitted>

<style>
  .slide {
    display: grid;
    align-content: center;
    gap: 1.6em;
    padding-bottom: 1em;
  }
  .term {
    display: grid;
    gap: 0.6em;
    padding: 1.8em 2.2em 2.2em;
    border-radius: 1em;
    background: var(--ink);
    color: var(--on-ink);
  }
  h2 {
    font-size: var(--type-5xl);
    font-weight: 800;
    letter-spacing: -0.03em;
    line-height: 1.1;
  }
  dfn {
    font-style: normal;
  }
  p {
    font-size: var(--type-2xl);
    text-wrap: pretty;
  }
  .why {
    padding-inline: 1.25em;
    color: var(--accent);
    font-weight: 700;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .term {
      padding: 1.2em;
    }
    h2 {
      font-size: var(--type-3xl);
    }
    p {
      font-size: var(--type-l);
    }
    .why {
      padding-inline: 0.9em;
    }
  }
</style>
