<script lang="ts">
  import Fitted from './Fitted.svelte';

  /** What happens, and below it what came of it. The height is fixed, so the picture stays put when the outcome arrives. */
  const { caption, outcome }: { readonly caption: string; readonly outcome: string | null } = $props();
</script>

<div class="caption" aria-live="polite">
  <Fitted>
    <div>
      <h2 dir="auto">{caption}</h2>
      {#if outcome !== null}<p dir="auto">{outcome}</p>{/if}
    </div>
  </Fitted>
</div>

<style>
  .caption {
    display: grid;
    grid-template: 4.6em / minmax(0, 1fr);
  }
  h2,
  p {
    padding-block: 0.05em;
    font-size: 1.75em;
    font-weight: 720;
    letter-spacing: -0.022em;
    line-height: 1.12;
    text-wrap: pretty;
  }
  p {
    color: var(--accent);
    animation: arrive var(--gentle) ease-out;
  }
  @keyframes arrive {
    from {
      opacity: 0;
    }
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .caption {
      grid-template-rows: 8.5em;
    }
  }
</style>
