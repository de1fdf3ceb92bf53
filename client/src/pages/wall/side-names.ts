import type { NodeId } from '../../../../shared/sim/operation.ts';
import type { GroupView } from '../../diagrams/status/groups.ts';
import { formatList } from '../../text/lists.ts';
import type { SideView } from './stranded.ts';
import { wallWords as words } from './words.ts';

/** Longer names are counted instead. */
const NAME_MAX = 16;

/** Sides in the order of the picture: they come by size, which changes. */
export function inOrder(sides: readonly SideView[], groups: readonly GroupView[]): readonly SideView[] {
  const placeOf = ({ nodes }: SideView): number =>
    groups.findIndex((group) => group.nodes.some((node) => nodes.includes(node)));
  return [...sides].sort((a, b) => placeOf(a) - placeOf(b));
}

/** A side by its groups where it has them whole, by its nodes where they are few: `A`, `n1`, `A and n4`, `7 nodes`. */
export function sideName(
  { nodes }: { readonly nodes: readonly NodeId[] },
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
