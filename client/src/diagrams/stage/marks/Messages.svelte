<script lang="ts">
  import type { SequenceMessage } from '#shared/scene/message-sequence/model.ts';
  import { isAcknowledgement, textOf, type Elements, type Trail } from '../elements.ts';
  import { currentFans } from '../focus.ts';
  import type { Layout } from '../layout/arrange.ts';
  import {
    clamp,
    distance,
    heading,
    moved,
    overlap,
    pathUpTo,
    pointAt,
    svgPoints,
    type Path,
    type Point,
  } from '../../base/geometry.ts';
  import { isInFlight, progressOf } from '../motion/choreograph.ts';
  import { lengthOf, trailAt, type TrailFrame } from '../motion/frame.ts';
  import type { Playhead } from '../motion/playhead.svelte.ts';
  import SceneIcon from '../parts/SceneIcon.svelte';
  import { TONE_COLOURS } from '../parts/tones.ts';
  import MessageLabel from './MessageLabel.svelte';
  import Placed from './Placed.svelte';
  import Sparks from './Sparks.svelte';
  import { messageColour, outcomeStyleOf } from './styles.ts';

  /** The messages that move, and the trails that they leave. */
  type Props = {
    readonly elements: Elements;
    readonly layout: Layout;
    readonly playhead: Playhead;
  };
  const { elements, layout, playhead }: Props = $props();

  type Stop = 'blocked' | 'refused' | 'waiting';
  type Token = { readonly message: SequenceMessage; readonly share: number };
  type DrawnTrail = TrailFrame & { trail: Trail; path: Path; stop: Stop | undefined; colour: string };

  const HEAD = { length: 0.6, width: 0.33 };
  const STOP_ICONS: Readonly<Record<string, Stop | undefined>> = {
    'in-flight': 'waiting',
    queued: 'blocked',
    blocked: 'blocked',
    lost: 'refused',
    'node-down': 'refused',
  };

  /** Nearer marks would pile up. */
  const MARK_GAP = 1.1;

  /** The part of its way on which a fan's label moves, clear of the cards at both ends. */
  const LABEL_TRAVEL = [0.3, 0.6] as const;

  const isCrowd = $derived(layout.detail !== 'card');
  /** A trail that has come to rest stays the same object, so that frames do not draw it again. */
  const resting = $derived(
    elements.trails.map((trail) => ({
      trail,
      from: Math.max(...trail.steps.map(({ id }) => playhead.schedule.spans.get(id)?.end ?? -Infinity)),
      frame: frameOf(trail, Infinity),
    })),
  );
  const trails = $derived(
    resting.flatMap(({ trail, from, frame }) =>
      playhead.time >= from ? frame : frameOf(trail, playhead.time),
    ),
  );
  /** While a slide plays, only its current step is at full strength. Null otherwise. */
  const fans = $derived(
    elements.focus !== undefined && playhead.isMoving
      ? currentFans(elements.trails, playhead.schedule, playhead.time)
      : null,
  );
  const marks = $derived.by(() => {
    const kept: { key: string; stop: Stop; point: Point }[] = [];
    for (const { trail, path, drawn, stop } of trails) {
      if (stop === undefined || isFaded(trail)) continue;
      const point = pointAt(path, drawn);
      const isClear =
        !coversLinkLabel(point) && kept.every((other) => distance(other.point, point) > MARK_GAP);
      if (!isCrowd || isClear) kept.push({ key: trail.key, stop, point });
    }
    return kept;
  });

  function coversLinkLabel(point: Point): boolean {
    return elements.linkLabels.some(({ key }) => {
      const label = layout.boxes.get(key);
      return label !== undefined && overlap(label, { ...point, width: MARK_GAP, height: MARK_GAP }) > 0;
    });
  }

  function frameOf(trail: Trail, time: number): DrawnTrail[] {
    const route = layout.routes.get(trail.key);
    if (route === undefined) return [];
    const frame = trailAt(trail, route.stop, playhead.schedule, time);
    if (isCrowd && frame.moving.length === 0 && isAcknowledgement(trail)) return [];
    if (trail.isFaded === true && trail.request !== null && frame.moving.length === 0) return [];
    const isResumed = frame.moving.some(({ step }) => step.kind === 'message' && step.isResumed);
    const stop = frame.ended?.kind === 'message' && !isResumed ? STOP_ICONS[frame.ended.fate] : undefined;
    return [{ trail, path: route.path, ...frame, stop, colour: colourOf(trail) }];
  }

  function currentMessage(trail: Trail): SequenceMessage | undefined {
    return fans?.flat().find((ray) => ray.trail === trail)?.message;
  }

  function isFaded(trail: Trail): boolean {
    if (trail.request !== null) return false;
    return fans === null ? trail.isFaded === true : currentMessage(trail) === undefined;
  }

  /** A fan's label travels on its first arrow. */
  function fanTokensOf(
    trail: Trail,
    { moving, drawn }: Pick<TrailFrame, 'moving' | 'drawn'>,
  ): ReadonlyMap<string, Token> {
    const length = lengthOf(trail, layout.routes.get(trail.key)?.stop ?? 1);
    return new Map(
      (fans ?? [])
        .filter(([first]) => first.trail === trail)
        .map(([{ message }], i, { length: count }) => {
          const reached = moving.find(({ step }) => step === message)?.share ?? drawn;
          const share = count > 1 ? (i + 0.5) / count : clamp(reached / length, ...LABEL_TRAVEL);
          return [textOf(message), { message, share: share * length }];
        }),
    );
  }

  /** The labels that move along a trail, by their text. Retries share one, or they would look like new messages. */
  function tokensOf({ labels }: Trail, moving: TrailFrame['moving']): ReadonlyMap<string, Token> {
    const hasRoom = labels.some(({ key }) => layout.boxes.has(key));
    const tokens = moving.flatMap(({ step, share }): Token[] =>
      step.kind === 'message' && (hasRoom || (!isCrowd && step.values.every(({ items }) => items === null)))
        ? [{ message: step, share }]
        : [],
    );
    // Of equal ones, the furthest stays.
    return new Map(tokens.sort((a, b) => a.share - b.share).map((token) => [textOf(token.message), token]));
  }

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
  <Sparks {layout} activity={playhead.schedule.activity} time={playhead.activityTime} />
  {#each trails as { trail, path, drawn, stop, colour, moving } (trail.key)}
    <!-- At rest, a faint line without a label would only raise questions. -->
    {#if drawn > 0 && (fans !== null || !isFaded(trail))}
      {@const points = pathUpTo(path, drawn)}
      {@const isTether = isCrowd && trail.request !== null && moving.length === 0}
      {@const current = currentMessage(trail)}
      <g
        class:tether={isTether}
        class:faded={isFaded(trail)}
        style:color={current === undefined ? colour : messageColour(current)}
        data-trail={trail.key}
        data-arrow={trail.request === null && !isFaded(trail) ? (trail.labels[0]?.family ?? '') : undefined}
      >
        {#if layout.detail === 'dot' && !isTether}<polyline class="casing" points={svgPoints(points)} />{/if}
        {#if trail.steps.some(isInFlight)}<polyline class="ahead" points={svgPoints(path)} />{/if}
        <polyline class:planned={trail.request?.fate === 'planned'} points={svgPoints(points)} />
        {#if stop === undefined && !isTether && !isFaded(trail)}<polygon
            points={svgPoints(arrowhead(points))}
          />{/if}
      </g>
    {/if}
  {/each}
</svg>
{#each trails as { trail, path, moving, drawn } (trail.key)}
  {@const tokens = fans === null ? tokensOf(trail, moving) : fanTokensOf(trail, { moving, drawn })}
  {#each trail.labels as { key, message, order } (key)}
    {@const hasArrived = progressOf(playhead.schedule, message.id, playhead.time) === 1}
    <Placed {key} {layout} isShown={fans === null && hasArrived && !tokens.has(textOf(message))}>
      <MessageLabel {message} {order} />
    </Placed>
  {/each}
  {#each tokens as [text, { message, share }] (text)}
    <div class="token" style:translate={at(pointAt(path, share))}><MessageLabel {message} /></div>
  {/each}
{/each}
{#each marks as { key, stop, point } (key)}
  <div class={['mark centered', stop]} data-stop={stop} style:translate={at(point)}>
    <SceneIcon name={stop} />
  </div>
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
  .faded {
    opacity: 0.12;
    stroke-width: 0.08;
  }
  .tether {
    stroke-dasharray: 0 0.3;
  }
  .casing {
    stroke: var(--surface);
    stroke-width: 0.36;
  }
  .ahead {
    opacity: 0.5;
    stroke-dasharray: 0 0.4;
  }
  .planned {
    stroke-dasharray: 0.2 0.35;
  }
  .token {
    z-index: 2;
    width: max-content;
  }
  .mark {
    z-index: 1;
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
