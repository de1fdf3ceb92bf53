<script lang="ts">
  import { between, crossing, heading, moved, reach, type Point } from '../../base/geometry.ts';
  import type { Layout } from '../layout/arrange.ts';
  import { cutsOf } from '../layout/borders.ts';
  import { HOP_MS, type Schedule } from '../motion/choreograph.ts';

  /**
   * Dots for a live cluster's background traffic, inside an SVG. They share two paths: with a CSS animation for each
   * dot, the browser restyles all of them in every frame.
   */
  type Props = { readonly layout: Layout; readonly activity: Schedule['activity']; readonly time: number };
  const { layout, activity, time }: Props = $props();

  type Flight = {
    readonly origin: Point;
    readonly target: Point;
    readonly start: number;
    readonly arrival: number;
  };

  /** The share of a hop after which a stopped message has reached the partition. */
  const STOPS_AFTER = 2 / 3;

  const flights = $derived.by(() => {
    const cuts = cutsOf(layout.borders.at(-1) ?? []);
    return activity.flatMap(({ from, to, fate, start }): Flight[] => {
      const [sender, receiver] = [layout.boxes.get(from), layout.boxes.get(to)];
      if (sender === undefined || receiver === undefined) return [];
      const { ahead } = heading(sender, receiver);
      const origin = moved(sender, ahead, reach(sender, sender, ahead));
      const target = moved(receiver, ahead, -reach(receiver, receiver, ahead));
      if (fate !== 'queued' && fate !== 'blocked')
        return [{ origin, target, start, arrival: start + HOP_MS }];
      const stop = between(origin, target, crossing([origin, target], cuts) ?? 0.5);
      return [{ origin, target: stop, start, arrival: start + STOPS_AFTER * HOP_MS }];
    });
  });
  const visible = $derived(flights.filter(({ start }) => time >= start && time < start + HOP_MS));
  const moving = $derived(visible.filter(({ arrival }) => time < arrival));
  const stopped = $derived(visible.filter(({ arrival }) => time >= arrival));

  /** A line without length, whose round caps make a dot. */
  function dotOf({ origin, target, start, arrival }: Flight): string {
    const { x, y } = between(origin, target, Math.min(1, (time - start) / (arrival - start)));
    return `M${x.toFixed(2)} ${y.toFixed(2)}h0`;
  }
</script>

{#if flights.length > 0}
  <path data-sparks="moving" d={moving.map(dotOf).join('')} />
  <path data-sparks="stopped" d={stopped.map(dotOf).join('')} />
{/if}

<style>
  path {
    stroke: var(--line-strong);
    stroke-linecap: round;
    stroke-width: 0.36;
  }
  [data-sparks='stopped'] {
    stroke: var(--fail);
    stroke-width: 0.72;
  }
</style>
