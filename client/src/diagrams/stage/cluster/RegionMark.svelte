<script lang="ts">
  import type { SideReport } from '../../../../../shared/analysis/situation.ts';
  import { NO_GROUP, type GroupView } from './groups.ts';
  import type { Region } from './layout.ts';

  /** A group's region. The line around it says what its side can do: whole, dashed or dotted. */
  type Props = {
    readonly group: GroupView;
    readonly region: Region;
    readonly side: SideReport | null;
    /** A node that is being dragged would land here. */
    readonly target: boolean;
  };
  let { group, region, side, target }: Props = $props();

  const wide = $derived(region.radius + (region.axis === 'x' ? region.half : 0));
  const high = $derived(region.radius + (region.axis === 'y' ? region.half : 0));
</script>

<rect
  class={[side?.state, { target }]}
  data-group={group.name === NO_GROUP ? undefined : group.style.hue}
  x={region.centre.x - wide}
  y={region.centre.y - high}
  width={2 * wide}
  height={2 * high}
  rx={region.radius}
/>

<style>
  rect {
    fill: var(--group-tint, var(--sunken));
    fill-opacity: 0.6;
    stroke: var(--group-line, var(--line-strong));
    stroke-width: 3;
  }
  .quorum,
  .serving {
    stroke-width: 5;
  }
  .no-quorum,
  .down {
    stroke-dasharray: 2 11;
    stroke-linecap: round;
    stroke-width: 5;
    fill-opacity: 0.25;
  }
  .electing,
  .partly {
    stroke-dasharray: 20 9;
    stroke-width: 4;
  }
  .target {
    fill-opacity: 1;
    stroke-width: 8;
  }
</style>
