import type { Network } from '#shared/scene/story/model.ts';
import type { SceneLink } from '#shared/scene/model.ts';
import type { MapLayout } from '../map/layout.ts';
import type { Elements } from './elements.ts';

/**
 * The elements of a stage that is the board of a map. The map draws the links between groups, so the stage keeps only
 * the partitions inside a group, and the zigzag between two groups that stand side by side.
 */
export function placeOnMap(elements: Elements, map: MapLayout): Elements {
  const regionOf = new Map(
    elements.regions.flatMap(({ nodes }, region) => nodes.map(({ id }) => [id, region] as const)),
  );
  const isKept = ({ from, to, isSlow }: SceneLink, { sides }: Network): boolean =>
    regionOf.get(sides[from]?.[0] ?? '') === regionOf.get(sides[to]?.[0] ?? '') ||
    (map.areas === null && !isSlow);
  const latest = elements.networks.at(-1);
  return {
    ...elements,
    map,
    networks: elements.networks.map((network) => ({
      ...network,
      links: network.links.filter((link) => isKept(link, network)),
    })),
    linkLabels: elements.linkLabels.filter(({ link }) => latest !== undefined && isKept(link, latest)),
  };
}
