import type { ClusterCommand, Side } from '#shared/sim/command.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { GroupView } from '../../status/groups.ts';

type Groups = readonly Pick<GroupView, 'name' | 'nodes'>[];

/** Cuts some nodes off from all others. A side that is a group is cut by name, so the cut follows a dragged node. */
export function cutOff(nodes: readonly NodeId[], groups: Groups): ClusterCommand {
  const others = groups.flatMap((group) => group.nodes).filter((node) => !nodes.includes(node));
  const [from, to] = groups[0]?.nodes.some((node) => others.includes(node))
    ? [others, nodes]
    : [nodes, others];
  return { kind: 'cut', from: sideOf(from, groups), to: sideOf(to, groups), oneWay: false };
}

export function sideOf(nodes: readonly NodeId[], groups: Groups): Side {
  const group = groups.find(
    (one) =>
      one.name !== '' && one.nodes.length === nodes.length && nodes.every((id) => one.nodes.includes(id)),
  );
  return group === undefined ? { nodes: [...nodes] } : { group: group.name };
}
