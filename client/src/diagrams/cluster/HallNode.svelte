<script lang="ts">
  import { inkOn } from '#client/src/ui/ink.ts';
  import { crossPath, fontSizeFor, isNumbered, shortNameOf } from './node-art.ts';
  import type { Seat, SeatedNode } from './seats.ts';

  /** One node that is more than a dot, for an SVG whose unit is the em. */
  type Props = {
    readonly node: SeatedNode;
    readonly seat: Seat;
    readonly isLeader: boolean;
    readonly isHub: boolean;
    /** The colours of its value, or of its siblings. Undefined in a picture that shows no values. */
    readonly fills: readonly string[] | undefined;
  };
  const { node, seat, isLeader, isHub, fills }: Props = $props();

  const LEADER_RADIUS_MIN = 0.55;
  const CROWN = 'M-1 0.7L-1.1 -0.55L-0.45 0L0 -0.85L0.45 0L1.1 -0.55L1 0.7Z';

  const isDown = $derived(node.state !== 'up');
  const radius = $derived(Math.max(seat.radius, isLeader ? LEADER_RADIUS_MIN : 0));
  const { x, y } = $derived(seat);
  const text = $derived(shortNameOf(node.id));
  const [fill, sibling] = $derived(isDown ? [] : (fills ?? []));
</script>

<g
  class={{
    leader: isLeader,
    gold: isLeader && fills === undefined,
    down: isDown,
    hub: isHub,
    bot: node.seat === 'bot' && !isHub,
  }}
  data-node={node.id}
>
  <rect
    x={x - radius}
    y={y - radius}
    width={2 * radius}
    height={2 * radius}
    rx={isHub ? 0.4 * radius : radius}
    style:fill
    style:stroke={sibling}
    style:stroke-width={sibling === undefined ? null : 0.3 * radius}
  />
  {#if isDown}
    <path class="cross" d={crossPath(seat, 0.5 * radius)} stroke-width={0.24 * radius} />
  {:else if isNumbered(seat)}
    <!-- Browsers enlarge text below their minimum size, so it is drawn larger and scaled down. -->
    <text
      transform="translate({x} {y}) scale({fontSizeFor(text, radius) / 20})"
      style:fill={fill === undefined ? null : inkOn(fill)}
    >
      {text}
    </text>
  {/if}
  {#if isLeader}
    {const isAbove = $derived(isNumbered(seat))}
    <path
      class={['crown', { isAbove }]}
      d={CROWN}
      transform="translate({x} {isAbove ? y - 1.2 * radius : y}) scale({(isAbove ? 0.68 : 0.55) *
      radius} {0.55 * radius})"
    />
  {/if}
</g>

<style>
  rect {
    fill: var(--surface);
    stroke: var(--group);
    stroke-width: 0.07;
  }
  text {
    fill: var(--group-line);
    font-size: 20px;
    font-weight: 680;
    letter-spacing: -0.03em;
    text-anchor: middle;
    dominant-baseline: central;
  }
  .bot rect {
    stroke-dasharray: 0.16 0.14;
  }
  .hub rect {
    stroke-width: 0.12;
  }
  .leader rect {
    stroke: var(--ink);
    stroke-dasharray: none;
    stroke-width: 0.11;
  }
  .gold rect,
  .crown {
    fill: var(--leader);
    stroke: var(--on-leader);
  }
  .crown {
    stroke-linejoin: round;
    stroke-width: 0.2;
  }
  .gold text,
  .gold .crown:not(.isAbove) {
    fill: var(--on-leader);
  }
  .down rect {
    fill: var(--fail-tint);
    stroke: var(--fail);
  }
  .cross {
    stroke: var(--fail);
    stroke-linecap: round;
  }
</style>
