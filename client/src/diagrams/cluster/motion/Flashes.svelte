<script lang="ts">
  import type { NodeId } from '#shared/sim/operation.ts';
  import { groupStyle } from '#client/src/ui/groups.ts';
  import { dotPaths, fontSizeFor, isNumbered, shortNameOf } from '../node-art.ts';
  import type { Seating } from '../seats.ts';
  import type { Flash } from './node-flashes.ts';

  /** Lights up a group's nodes that have just acted. For an SVG whose unit is the em. */
  type Props = {
    readonly group: string;
    readonly seating: Seating;
    readonly flashes: ReadonlyMap<NodeId, Flash>;
    /** A node's colour shows its value, so a flash is only a ring around it. */
    readonly isRing: boolean;
  };
  const { group, seating, flashes, isRing }: Props = $props();

  const lit = $derived(
    [...flashes].flatMap(([node, look]) => {
      const seat = seating.seats.get(node);
      return seat === undefined ? [] : { node, look, seat };
    }),
  );
</script>

<g data-group={groupStyle(group).hue}>
  {#each
    dotPaths(lit.filter(({ seat }) => !isNumbered(seat))) as { look, path, radius } (`${look} ${radius}`)
  }
    <path class="dots" d={path} stroke-width={2.5 * radius} data-flash={look} />
  {/each}
  {#each lit.filter(({ seat }) => isNumbered(seat)) as { node, look, seat } (node)}
    {const text = $derived(shortNameOf(node))}
    <g
      class={{ ring: isRing && look === 'active' }}
      transform="translate({seat.x} {seat.y})"
      data-flash={look}
    >
      <circle r={1.06 * seat.radius} />
      {#if look === 'failed'}
        <path
          class="refused"
          d="M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0M-3.5 3.5l7-7"
          transform="scale({seat.radius / 8.5})"
        />
      {:else if !isRing}
        <text transform="scale({fontSizeFor(text, seat.radius) / 20})">{text}</text>
      {/if}
    </g>
  {/each}
</g>

<style>
  [data-flash] {
    color: var(--group);
  }
  [data-flash='failed'] {
    color: var(--fail);
  }
  .dots {
    stroke: currentColor;
    stroke-linecap: round;
  }
  circle {
    fill: currentColor;
  }
  .ring circle {
    fill: none;
    stroke: var(--ink);
    stroke-width: 0.16;
  }
  .refused {
    fill: none;
    stroke: var(--surface);
    stroke-width: 1.5;
  }
  text {
    font-size: 20px;
    font-weight: 750;
    dominant-baseline: central;
    fill: var(--group-on);
    letter-spacing: -0.03em;
    text-anchor: middle;
  }
</style>
