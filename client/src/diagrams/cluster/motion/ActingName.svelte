<script lang="ts">
  import type { NodeId } from '#shared/sim/operation.ts';
  import { groupStyle } from '../../../ui/groups.ts';
  import type { Hall } from '../card-layout.ts';
  import type { Seating } from '../seats.ts';
  import type { Flash } from './node-flashes.ts';

  /** Names one student of a group whose node is lit, above that node. It stays within the hall's width. */
  type Props = {
    readonly group: string;
    readonly hall: Hall;
    readonly seating: Seating;
    readonly flashes: ReadonlyMap<NodeId, Flash>;
    readonly names: Readonly<Record<NodeId, string>>;
  };
  const { group, hall, seating, flashes, names }: Props = $props();

  /** Somebody who plays alone is always named. In a class, the first that is still lit stays, so that it can be read. */
  const node = $derived.by(() => {
    const [only, ...others] = Object.keys(names);
    if (others.length === 0) return only;
    return [...flashes.keys()].find((one) => seating.seats.has(one) && names[one] !== undefined);
  });
  const seat = $derived(node === undefined ? undefined : seating.seats.get(node));
  const { port, facing, radius } = $derived(hall);
  const width = $derived(facing === 'up' ? 2 * radius : radius);
  const left = $derived(facing === 'left' ? port.x : port.x - radius);
</script>

{#if node !== undefined && seat !== undefined}
  {@const share = (100 * (seat.x - left)) / width}
  <div
    style:translate="{left}em calc({seat.y - seat.radius - 0.1}em - 100%)"
    style:width="{width}em"
    data-group={groupStyle(group).hue}
    aria-hidden="true"
  >
    <bdi class="truncate" translate="no" style:left="{share}%" style:translate="-{share}%" data-name
      >{names[node]}</bdi
    >
  </div>
{/if}

<style>
  div {
    position: absolute;
    top: 0;
    left: 0;
    display: flex;
    pointer-events: none;
  }
  bdi {
    position: relative;
    padding: 0.1em 0.45em;
    border-radius: 0.5em;
    background: var(--ink);
    color: var(--on-ink);
    font-size: var(--type-s);
    font-weight: 700;
  }
</style>
