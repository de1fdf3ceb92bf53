<script lang="ts">
  import Fitted from './Fitted.svelte';

  /** What happens, and below it what came of it. Each has a fixed height, so nothing moves when the outcome arrives. */
  type Props = {
    readonly caption: string;
    readonly outcome: string | null;
    /** Keeps the outcome's line free before it arrives. */
    readonly expectsOutcome?: boolean;
  };
  const { caption, outcome, expectsOutcome = false }: Props = $props();
</script>

<div class="caption" aria-live="polite" data-caption>
  <Fitted><h2 dir="auto">{caption}</h2></Fitted>
  {#if expectsOutcome || outcome !== null}
    <Fitted
      >{#if outcome !== null}<p dir="auto">{outcome}</p>{/if}</Fitted
    >
  {/if}
</div>

<style>
  .caption {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: minmax(0, 1fr);
    height: 4.1em;
  }
  h2,
  p {
    align-self: center;
    padding-block: 0.05em;
    font-size: var(--type-2xl);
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
      height: 6.2em;
    }
    h2,
    p {
      font-size: var(--type-l);
    }
  }
</style>
