<script lang="ts">
  import Icon from '../ui/Icon.svelte';
  import { pause } from '../ui/icons.ts';
  import Fitted from './Fitted.svelte';

  /** What happens, and below it what came of it. Both rows have a fixed height, so nothing moves when the outcome arrives. */
  type Props = {
    readonly caption: string;
    readonly outcome: string | null;
    /** Takes the outcome's place while time is paused. */
    readonly waiting?: string | null;
  };
  const { caption, outcome, waiting = null }: Props = $props();
</script>

<div class="rows" aria-live="polite">
  <Fitted><h2 dir="auto">{caption}</h2></Fitted>
  <Fitted>
    {#if outcome !== null}
      <p class="outcome" dir="auto">{outcome}</p>
    {:else if waiting !== null}
      <p class="waiting"><Icon path={pause} />{waiting}</p>
    {/if}
  </Fitted>
</div>

<style>
  .rows {
    display: grid;
    grid-template: 2.3em 2.5em / minmax(0, 1fr);
  }
  h2,
  p {
    align-self: center;
    padding-block: 0.05em;
    font-size: 1.65em;
    font-weight: 700;
    letter-spacing: -0.022em;
    line-height: 1.12;
    text-wrap: wrap;
  }
  .outcome {
    color: var(--accent);
    font-weight: 780;
    animation: arrive var(--gentle) ease-out;
  }
  .waiting {
    display: flex;
    align-items: center;
    gap: 0.35em;
    color: var(--ink-soft);
    font-size: 1.3em;
    font-weight: 550;
    letter-spacing: -0.01em;
  }
  .waiting :global(svg) {
    width: 1em;
    height: 1em;
  }
  @keyframes arrive {
    from {
      opacity: 0;
    }
  }
</style>
