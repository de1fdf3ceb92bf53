<script lang="ts">
  import Fitted from './Fitted.svelte';

  /** The largest text of a slide. `height`: the most it may take, in slide units. */
  const { text, height = 4.6 }: { readonly text: string; readonly height?: number } = $props();
</script>

<Fitted maxHeight="calc({height} * var(--headline-room, 1) * var(--unit))"
  ><h2 data-caption dir="auto">{text}</h2></Fitted
>

<style>
  h2 {
    padding-block: 0.06em;
    font-size: var(--type-3xl);
    font-weight: 750;
    letter-spacing: -0.025em;
    line-height: 1.14;
    text-wrap: pretty;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    h2 {
      font-size: var(--type-xl);
    }
  }
</style>
