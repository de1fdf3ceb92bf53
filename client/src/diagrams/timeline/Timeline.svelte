<script lang="ts">
  import type { Timeline } from '#shared/scene/timeline/model.ts';
  import Lanes from './Lanes.svelte';
  import Rows from './Rows.svelte';
  import Chart from './sequence/Chart.svelte';
  import { describeTimeline } from './describe.ts';

  /** Fills its box, which must have a height, and scales its text to suit. */
  type Props = {
    readonly timeline: Timeline;
    /** Time runs down, and the box takes the height that it needs. */
    readonly isList?: boolean;
    /** Time runs to the right even in a narrow box, as long as the text stays legible. */
    readonly prefersLanes?: boolean;
    /** Makes each request of a list a button that goes to its moment. */
    readonly onseek?: ((at: number) => void) | null;
    readonly onmotion?: (isMoving: boolean) => void;
  };
  const { timeline, isList = false, prefersLanes = false, onseek = null, onmotion }: Props = $props();

  /** In a narrower box, time runs down. In em. */
  const WIDE = 30;
  /** A narrow box that is flatter than this has no room for a sequence chart to run down. */
  const UPRIGHT_RATIO = 2;
  /** Lanes in a narrow box may shrink their text this far. */
  const LEGIBLE_SCALE = 0.75;
  const SHRINK = { step: 0.95, min: 0.3 };

  let element = $state<HTMLElement>();
  let rows = $state<HTMLElement | null>(null);
  let box = $state.raw({ width: 0, height: 0 });
  /** The box in which lanes turned out too small. */
  let crampedBox = $state.raw<typeof box | null>(null);

  $effect(() => {
    const root = element;
    if (root === undefined || isList || !('fonts' in document)) return;
    const measure = (): void => {
      const em = parseFloat(getComputedStyle(root).fontSize);
      box = { width: root.clientWidth / em, height: root.clientHeight / em };
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(root);
    // The typeface may arrive after the first measurement.
    document.fonts.addEventListener('loadingdone', measure);
    return () => {
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', measure);
    };
  });

  $effect(() => {
    void timeline;
    if (rows === null || element === undefined || box.height === 0) return;
    for (let scale = 1; scale > SHRINK.min; scale *= SHRINK.step) {
      rows.style.fontSize = `${scale}em`;
      if (rows.offsetHeight <= element.clientHeight) return;
    }
  });

  $effect(() => {
    if (timeline.sequence === undefined || box.height === 0) onmotion?.(false);
  });
</script>

<div
  class="timeline"
  class:filled={!isList}
  bind:this={element}
  role={isList ? 'group' : 'img'}
  aria-label={describeTimeline(timeline)}
>
  {#if timeline.sequence !== undefined && box.height > 0}
    <Chart
      {timeline}
      sequence={timeline.sequence}
      {box}
      isUpright={box.width < WIDE && box.width < UPRIGHT_RATIO * box.height}
      onmotion={(isMoving) => onmotion?.(isMoving)}
    />
  {:else if box.width >= WIDE && box.height > 0}
    <Lanes {timeline} {box} />
  {:else if prefersLanes && box.height > 0 && crampedBox !== box}
    <Lanes
      {timeline}
      {box}
      onscale={(scale) => {
        if (scale < LEGIBLE_SCALE) crampedBox = box;
      }}
    />
  {:else}
    <div class="narrow" bind:this={rows}><Rows {timeline} {onseek} isFilled={!isList} /></div>
  {/if}
</div>

<style>
  .timeline {
    --move: 450ms;
    /* A page's own tone must not colour the bars. */
    --tone: initial;
    color: var(--ink);
    line-height: 1.2;
    text-align: left;
  }
  .filled {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }
  .filled .narrow {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-self: center;
    min-height: 100%;
  }
  @media (prefers-reduced-motion: reduce) {
    .timeline {
      --move: 0s;
    }
  }
  .timeline :global {
    [data-tone] {
      --tone: var(--ink-soft);
    }
    [data-tone='good'],
    .ok {
      --tone: var(--ok);
    }
    [data-tone='warning'],
    .info {
      --tone: var(--info);
    }
    [data-tone='bad'],
    .fail {
      --tone: var(--fail);
    }
    .partition,
    .crash {
      --edge: var(--fail);
      --tint: var(--fail-tint);
    }
    .slow {
      --edge: var(--info);
      --tint: var(--info-tint);
    }
    .freeze {
      --edge: var(--pending);
      --tint: var(--pending-tint);
    }
    .lease {
      --edge: var(--accent);
      --tint: var(--accent-tint);
    }
    .bar {
      border: 0.1em solid var(--tone, var(--line-strong));
      border-radius: 0.35em;
      background: var(--surface);
    }
    .bar.planned,
    .bar.open,
    .bar.info {
      border-style: dashed;
    }
    .span {
      background: var(--tint);
    }
    .span.crash,
    .span.freeze {
      background: repeating-linear-gradient(135deg, var(--tint) 0 0.4em, var(--surface) 0 0.55em);
      box-shadow: inset 0 0 0 0.06em var(--edge);
    }
  }
</style>
