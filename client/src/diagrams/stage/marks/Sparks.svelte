<script lang="ts">
  import { between, crossing, heading, moved, reach, type Point } from '../../base/geometry.ts';
  import type { Layout } from '../layout/arrange.ts';
  import { cutsOf } from '../layout/borders.ts';
  import { HOP_MS, type Schedule } from '../motion/choreograph.ts';

  /** Dots for a live cluster's background traffic. They never rest, so CSS moves them, without script or paint. */
  const { layout, activity }: { readonly layout: Layout; readonly activity: Schedule['activity'] } = $props();

  /** The share of a hop after which a stopped message has reached the partition. */
  const STOPS_AFTER = 2 / 3;

  const sparks = $derived.by(() => {
    const cuts = cutsOf(layout.borders.at(-1) ?? []);
    return activity.flatMap(({ id, from, to, fate, delayMs }) => {
      const [sender, receiver] = [layout.boxes.get(from), layout.boxes.get(to)];
      if (sender === undefined || receiver === undefined) return [];
      // Between the groups of a map, the cables show the traffic.
      if (layout.isFramed && layout.nodes.get(from)?.region !== layout.nodes.get(to)?.region) return [];
      const { ahead } = heading(sender, receiver);
      const start = moved(sender, ahead, reach(sender, sender, ahead));
      const end = moved(receiver, ahead, -reach(receiver, receiver, ahead));
      if (fate !== 'queued' && fate !== 'blocked')
        return [{ id, isStop: false, style: flight(start, end, delayMs, HOP_MS) }];
      const stop = between(start, end, crossing([start, end], cuts) ?? 0.5);
      const flightMs = STOPS_AFTER * HOP_MS;
      return [
        { id, isStop: false, style: flight(start, stop, delayMs, flightMs) },
        { id: `${id} stop`, isStop: true, style: flight(stop, stop, delayMs + flightMs, HOP_MS - flightMs) },
      ];
    });
  });

  function flight(from: Point, to: Point, delayMs: number, ms: number): string {
    const way = `--from: ${from.x}em, ${from.y}em; --to: ${to.x}em, ${to.y}em`;
    return `${way}; animation-delay: ${delayMs}ms; animation-duration: ${ms}ms`;
  }
</script>

{#each sparks as { id, isStop, style } (id)}<span class:stop={isStop} {style}></span>{/each}

<style>
  span {
    --radius: 0.18em;
    position: absolute;
    top: calc(-1 * var(--radius));
    left: calc(-1 * var(--radius));
    padding: var(--radius);
    border-radius: 50%;
    background: var(--line-strong);
    opacity: 0;
    will-change: transform, opacity;
    animation-name: fly;
    /* In steps, so that a computer without a graphics chip draws few frames. */
    animation-timing-function: steps(21);
  }
  .stop {
    --radius: 0.36em;
    background: var(--fail);
  }
  @keyframes fly {
    from {
      opacity: 1;
      transform: translate(var(--from));
    }
    to {
      opacity: 1;
      transform: translate(var(--to));
    }
  }
</style>
