<script lang="ts">
  import Fitted from '#client/src/features/frame/Fitted.svelte';
  import type { Figure } from '#client/src/features/story/step.ts';
  import StepFigure from '#client/src/features/story/StepFigure.svelte';

  /** One of the story's figures, shrunk to fit a card's thumbnail. */
  const { figure }: { readonly figure: Figure } = $props();
</script>

<div class="figure">
  <Fitted>
    <div class="whole"><StepFigure {figure} isStill isWide={false} /></div>
  </Fitted>
</div>

<style>
  .figure {
    --picture-size: 20em;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
    font-size: 4.6cqw;
  }
  .whole {
    align-self: center;
    overflow-wrap: normal;
  }
</style>
