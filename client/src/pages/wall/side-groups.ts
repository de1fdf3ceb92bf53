import type { NodeId } from '../../../../shared/sim/operation.ts';
import type { GroupView } from '../../diagrams/stage/cluster/groups.ts';
import { clusterWords } from '../../diagrams/stage/cluster/words.ts';
import { formatList } from '../../text/lists.ts';
import type { SideView } from './stranded.ts';
import { wallWords as words } from './words.ts';

/** The nodes of one group that are on the same side. The wall shows what they hold and what they can do. */
export type SideGroup = {
  readonly name: string;
  /** The groups that it has nodes of, for their shapes and hues. */
  readonly groups: readonly string[];
  readonly nodes: readonly NodeId[];
  /** Null where none of its nodes runs. */
  readonly side: SideView | null;
};

/** More have no room for words that can be read from the last row. */
const SIDE_GROUPS_MAX = 4;
/** Longer names are counted instead. */
const NAME_MAX = 16;

/**
 * Divides the cluster into a few side groups, in the diagram's order. Groups keep their places when a partition runs
 * between them, so that nothing jumps. If there are many groups, they are merged by side.
 */
export function sideGroupsOf(
  groups: readonly GroupView[],
  sides: readonly SideView[],
): { readonly sideGroups: readonly SideGroup[]; readonly more: number } {
  const byGroup = groups.flatMap((group): SideGroup[] => {
    const parts = sides.flatMap((side): SideGroup[] => {
      const nodes = group.nodes.filter((node) => side.nodes.includes(node));
      return nodes.length === 0 ? [] : [{ name: '', groups: [group.name], nodes, side }];
    });
    return parts.length > 0 ? parts : [{ name: '', groups: [group.name], nodes: [], side: null }];
  });
  const bySide = inOrder(sides, groups).map((side): SideGroup => {
    const own = groups.filter(({ nodes }) => nodes.some((node) => side.nodes.includes(node)));
    return { name: '', groups: own.map(({ name }) => name), nodes: side.nodes, side };
  });
  const all = byGroup.length <= SIDE_GROUPS_MAX || bySide.length === 0 ? byGroup : bySide;
  const sideGroups = all.length > SIDE_GROUPS_MAX ? all.slice(0, SIDE_GROUPS_MAX - 1) : all;
  return {
    sideGroups: sideGroups.map((sideGroup) => ({ ...sideGroup, name: nameOf(sideGroup, groups, sides) })),
    more: all.length - sideGroups.length,
  };
}

/** Sides in the order of the picture: they come by size, which changes. */
export function inOrder(sides: readonly SideView[], groups: readonly GroupView[]): readonly SideView[] {
  const placeOf = ({ nodes }: SideView): number =>
    groups.findIndex((group) => group.nodes.some((node) => nodes.includes(node)));
  return [...sides].sort((a, b) => placeOf(a) - placeOf(b));
}

/** A side by its groups where it has them whole, by its nodes where they are few: `A`, `n1`, `A and n4`, `7 nodes`. */
export function sideName(
  { nodes }: Pick<SideGroup, 'nodes'>,
  groups: readonly GroupView[],
  sides: readonly SideView[],
): string {
  const names = groups.flatMap((group): readonly string[] => {
    const own = group.nodes.filter((node) => nodes.includes(node));
    if (own.length === 0) return [];
    // Nodes that are down are on no side: a group is whole without them.
    const isElsewhere = group.nodes.some(
      (node) => !own.includes(node) && sides.some((side) => side.nodes.includes(node)),
    );
    return isElsewhere || group.name === '' ? own : [group.name];
  });
  const text = formatList(names);
  return text.length <= NAME_MAX ? text : words.nodes(nodes.length);
}

function nameOf(sideGroup: SideGroup, groups: readonly GroupView[], sides: readonly SideView[]): string {
  const [group = ''] = sideGroup.groups;
  const text = sideGroup.nodes.length === 0 ? group : sideName(sideGroup, groups, sides);
  return text === group ? clusterWords.group(group) : text;
}
