<script lang="ts">
  import { quorumCountOf } from '../../../../../shared/canvas/drop-out.ts';
  import { canvasHeadline } from '../../../../../shared/canvas/headline.ts';
  import SituationStrip from '../../../diagrams/status/SituationStrip.svelte';
  import { dropOutHeadline } from '../../../features/canvas/drop-out/drop-out-headline.ts';
  import { headlineText } from '../../../features/canvas/headline-text.ts';
  import { mergeHeadline } from '../../../features/canvas/merge/merge-headline.ts';
  import type { ModeProps } from '../modes/mode.ts';

  /** The wall's headline. The comparison has its own. */
  const { clusterConsole }: ModeProps = $props();

  const { classroom, live } = $derived(clusterConsole);
  const headline = $derived.by(() => {
    const { canvas } = classroom;
    const { simulation, situation } = live;
    if (canvas === null || simulation === null || situation === null) return null;
    if (canvas.phase === 'drop-out') return dropOutHeadline(quorumCountOf(simulation));
    return classroom.wallForeground(live) === 'comparison'
      ? null
      : (mergeHeadline(canvas, simulation) ?? headlineText(canvasHeadline(canvas, simulation, situation)));
  });
</script>

{#if live.pastView !== null}
  <SituationStrip situation={live.pastView.situation} />
{:else if headline !== null}
  <div role="status" class={headline.tone}>
    <strong>{headline.text}</strong> <b>{headline.term}</b>
    {headline.detail}
  </div>
{/if}

<style>
  strong {
    display: block;
    font-size: var(--type-xl);
  }
  .fail strong {
    color: var(--fail);
  }
</style>
