<script lang="ts">
  import { pointAt } from '../../base/geometry.ts';
  import type { Layout } from '../layout/layout.ts';
  import { directRoute, type Route } from '../layout/routes.ts';
  import { HOP_MS, type Schedule } from '../motion/choreograph.ts';

  /**
   * Dots for a live cluster's background traffic, inside an SVG. They share two paths: with a CSS animation for each
   * dot, the browser restyles all of them in every frame.
   */
  type Props = { readonly layout: Layout; readonly activity: Schedule['activity']; readonly time: number };
  const { layout, activity, time }: Props = $props();

  type Flight = {
    readonly path: Route['path'];
    readonly reach: number;
    readonly start: number;
    readonly arrival: number;
  };

  /** The share of a hop after which a stopped message has reached the partition. */
  const STOPS_AFTER = 2 / 3;

  const flights = $derived(
    activity.flatMap(({ from, to, fate, start }): Flight[] => {
      const route = directRoute(from, to, layout.terrain);
      if (route === null) return [];
      const isStopped = fate === 'queued' || fate === 'blocked';
      const arrival = start + (isStopped ? STOPS_AFTER : 1) * HOP_MS;
      return [{ path: route.path, reach: isStopped ? route.stop : 1, start, arrival }];
    }),
  );
  const visible = $derived(flights.filter(({ start }) => time >= start && time < start + HOP_MS));
  const moving = $derived(visible.filter(({ arrival }) => time < arrival));
  const stopped = $derived(visible.filter(({ arrival }) => time >= arrival));

  /** A line without length, whose round caps make a dot. */
  function dotOf({ path, reach, start, arrival }: Flight): string {
    const { x, y } = pointAt(path, reach * Math.min(1, (time - start) / (arrival - start)));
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
