<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { accountOf } from '#shared/analysis/network/account.ts';
  import type { ClusterStatus } from '#shared/analysis/situation.ts';
  import { groupPanelsOf, panelsOf } from '#shared/boards/canvas/panels.ts';
  import GroupMap from '../../map/GroupMap.svelte';
  import { mapViewOf, trafficOf } from '../../map/map-view.ts';
  import { networkViewOf, type NetworkView } from '../../status/network-view.ts';
  import PictureBoard from './PictureBoard.svelte';

  /** A cluster that paints: its copies of the picture, on the map of its groups. It fills its box. */
  type Props = Omit<ComponentProps<typeof PictureBoard>, 'pictures' | 'network' | 'leaders' | 'map'> & {
    /** A simulation advances in place, so something else has to change whenever the totals are worth another look. */
    readonly revision: unknown;
    /** Shows what became of the strokes. */
    readonly isRevealed: boolean;
    /** These save computing them, if the parent has them. */
    readonly networkView?: NetworkView | null;
    readonly situation?: ClusterStatus | null;
  };
  const { revision, isRevealed, networkView = null, situation = null, ...rest }: Props = $props();

  const { map, leaders, pictures, traffic } = $derived.by(() => {
    void revision;
    const { simulation, picture, isLive = false } = rest;
    const account = accountOf(simulation, situation ?? undefined);
    const { groups, links } = mapViewOf(account);
    // Beside a round's result, “served” would seem to describe the round.
    const isAllWell = isRevealed && groups.every(({ service }) => service === 'yes');
    return {
      map: { links, groups: isAllWell ? groups.map((group) => ({ ...group, service: null })) : groups },
      leaders: account.leaders,
      pictures: (account.groups.length > 2 ? groupPanelsOf : panelsOf)(simulation, picture, isRevealed),
      traffic: trafficOf(simulation, isLive),
    };
  });
  const network = $derived.by(() => {
    void revision;
    return networkView ?? networkViewOf(rest.simulation);
  });
</script>

<GroupMap {map} contents={pictures.state === 'whole' ? 'both' : 'per-group'} {traffic}>
  {#snippet board(layout)}<PictureBoard {...rest} {pictures} {network} {leaders} map={layout} />{/snippet}
</GroupMap>
