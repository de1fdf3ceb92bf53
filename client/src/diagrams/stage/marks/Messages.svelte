<script lang="ts">
  import type { Elements, Trail } from '../elements.ts';
  import type { Layout } from '../layout/arrange.ts';
  import {
    between,
    crossing,
    heading,
    moved,
    pathUpTo,
    pointAt,
    svgPoints,
    type Point,
  } from '../layout/geometry.ts';
  import { HOP_MS, progressOf } from '../motion/choreograph.ts';
  import { trailAt } from '../motion/frame.ts';
  import type { Playhead } from '../motion/playhead.svelte.ts';
  import SceneIcon from '../parts/SceneIcon.svelte';
  import { TONE_COLOURS } from '../parts/tones.ts';
  import MessageLabel from './MessageLabel.svelte';
  import Placed from './Placed.svelte';
  import { messageColour, outcomeStyleOf } from './styles.ts';

  /** The messages that move, and the trails that they leave. */
  type Props = {
    readonly elements: Elements;
    readonly layout: Layout;
    readonly playhead: Playhead;
  };
  const { elements, layout, playhead }: Props = $props();

  const HEAD = { length: 0.6, width: 0.33 };
  const STOP_ICONS: Readonly<Record<string, 'waiting' | 'refused' | undefined>> = {
    queued: 'waiting',
    blocked: 'refused',
    lost: 'refused',
    'node-down': 'refused',
  };

  const trails = $derived(
    elements.trails.flatMap((trail) => {
      const route = layout.routes.get(trail.key);
      if (route === undefined) return [];
      const frame = trailAt(trail, route.stop, playhead.schedule, playhead.time);
      const isResumed = frame.moving.some(({ step }) => step.kind === 'message' && step.isResumed);
      const stop = frame.ended?.kind === 'message' && !isResumed ? STOP_ICONS[frame.ended.fate] : undefined;
      return [{ trail, path: route.path, ...frame, stop, colour: colourOf(trail) }];
    }),
  );
  const sparks = $derived.by(() => {
    const cuts = (layout.borders.at(-1) ?? [])
      .filter(({ link }) => link.cut !== 'none')
      .flatMap(({ segments }) => segments);
    return playhead.schedule.activity.flatMap(({ id, from, to, fate, start: sentAt }) => {
      const [start, end] = [layout.nodes.get(from), layout.nodes.get(to)];
      if (start === undefined || end === undefined) return [];
      const isStopped = fate === 'queued' || fate === 'blocked';
      return [
        {
          id,
          sentAt,
          start,
          end: between(start, end, isStopped ? (crossing([start, end], cuts) ?? 0.5) : 1),
          isStopped,
        },
      ];
    });
  });

  function colourOf({ request, from, labels: [first] }: Trail): string {
    if (first !== undefined) return messageColour(first.message);
    return request !== null && layout.nodes.has(from)
      ? TONE_COLOURS[outcomeStyleOf(request).tone]
      : 'var(--ink)';
  }

  function arrowhead(points: readonly Point[]): Point[] {
    const [from = { x: 0, y: 0 }, tip = from] = [points.at(-3) ?? points[0], points.at(-1)];
    const { ahead, right } = heading(from, tip);
    const base = moved(tip, ahead, -HEAD.length);
    return [moved(base, right, HEAD.width), tip, moved(base, right, -HEAD.width)];
  }

  const at = ({ x, y }: Point): string => `calc(${x}em - 50%) calc(${y}em - 50%)`;
</script>

<svg
  viewBox="0 0 {layout.bounds.width} {layout.floor}"
  style:width="{layout.bounds.width}em"
  style:height="{layout.floor}em"
>
  {#each sparks as { id, sentAt, start, end, isStopped } (id)}
    {@const progress = (playhead.time - sentAt) / HOP_MS}
    {#if progress > 0 && progress < 1}
      {@const { x, y } = between(start, end, isStopped ? Math.min(1, 1.5 * progress) : progress)}
      <circle class:stopped={isStopped && progress > 2 / 3} cx={x} cy={y} r="0.2" />
    {/if}
  {/each}
  {#each trails as { trail, path, drawn, stop, colour } (trail.key)}
    {#if drawn > 0}
      {@const points = pathUpTo(path, drawn)}
      <g style:color={colour} data-trail={trail.key}>
        <polyline class:planned={trail.request?.fate === 'planned'} points={svgPoints(points)} />
        {#if stop === undefined}<polygon points={svgPoints(arrowhead(points))} />{/if}
      </g>
    {/if}
  {/each}
</svg>
{#each trails as { trail, path, drawn, stop, moving } (trail.key)}
  {#each trail.labels as { key, message, order } (key)}
    <Placed {key} {layout} isShown={progressOf(playhead.schedule, message.id, playhead.time) === 1}>
      <MessageLabel {message} {order} />
    </Placed>
  {/each}
  {#if stop !== undefined}
    <div class={['mark', stop]} data-stop={stop} style:translate={at(pointAt(path, drawn))}>
      <SceneIcon name={stop} />
    </div>
  {/if}
  {#each moving as { step, share } (step.id)}
    {#if step.kind === 'message' && (layout.detail === 'card' || trail.labels.some( ({ key }) => layout.boxes.has(key) ))}
      <div class="token" style:translate={at(pointAt(path, share))}><MessageLabel message={step} /></div>
    {/if}
  {/each}
{/each}

<style>
  svg,
  div {
    position: absolute;
    top: 0;
    left: 0;
  }
  svg,
  .token {
    /* Layers of their own, so that motion does not repaint the nodes. */
    will-change: translate;
  }
  g {
    fill: none;
    stroke: currentColor;
    stroke-linecap: round;
    stroke-linejoin: round;
    stroke-width: 0.14;
  }
  polygon {
    fill: currentColor;
  }
  .planned {
    stroke-dasharray: 0.2 0.35;
  }
  circle {
    fill: var(--line-strong);
  }
  .stopped {
    fill: var(--fail);
  }
  .token {
    z-index: 2;
    width: max-content;
  }
  .mark {
    z-index: 1;
    display: grid;
    place-items: center;
    width: 1.35em;
    height: 1.35em;
    border: 0.08em solid var(--surface);
    border-radius: 50%;
    background: var(--fail);
    color: var(--on-ink);
  }
  .mark :global(svg) {
    width: 0.8em;
    margin: 0;
  }
  .waiting {
    background: var(--info);
  }
</style>
