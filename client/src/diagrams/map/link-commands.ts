import type { World } from '#shared/engine/api.ts';
import { disjointGroups } from '#shared/analysis/sides.ts';
import { equal } from '#shared/base/json.ts';
import { lookUp } from '#shared/base/table.ts';
import type { ClusterCommand, Side } from '#shared/sim/command.ts';
import { actionOf, type LinkTool } from './controls.ts';
import type { MapLink } from './model.ts';

/** Each way, so that an answer takes a second. */
const SLOW_DELAY_MS = 500;

/** The commands for a tap on a link, in order. */
export function linkCommands(link: MapLink, tool: LinkTool, world: World): ClusterCommand[] {
  const [from, to] = [sideNamed(link.a, world), sideNamed(link.b, world)];
  const both = { from, to, oneWay: false };
  const [there, back] = [
    { from, to, oneWay: true },
    { from: to, to: from, oneWay: true },
  ];
  switch (actionOf(link, tool)) {
    case 'cut':
      return [{ kind: 'cut', ...both }];
    case 'heal':
      return [{ kind: 'heal', between: both }];
    case 'one-way':
      return [link.state === 'cut' ? { kind: 'heal', between: back } : { kind: 'cut', ...there }];
    case 'reverse':
      // In this order, because a moment without a partition would end the round.
      return [
        { kind: 'cut', ...back },
        { kind: 'heal', between: there },
      ];
    case 'slow':
      return [{ kind: 'link', ...both, delay: SLOW_DELAY_MS }];
    case 'restore':
      return restoreCommands(from, to, world);
  }
}

/** Undoes the faults of just this link. One that also covers others is overridden instead. */
function restoreCommands(from: Side, to: Side, world: World): ClusterCommand[] {
  const faults = world.faults.filter((fault) => fault.kind === 'link');
  const own = faults.filter(
    ({ links }) => equal([links.from, links.to], [from, to]) || equal([links.from, links.to], [to, from]),
  );
  const isBetweenGroups = faults.every(({ links }) => 'group' in links.from && 'group' in links.to);
  if (own.length > 0 && isBetweenGroups) return own.map(({ id }) => ({ kind: 'undo', fault: id }));
  const [node = ''] = world.nodes;
  // No fault applies to a node's link to itself.
  const { delay, jitter } = world.quality(node, node);
  return [{ kind: 'link', from, to, oneWay: false, delay, jitter, loss: 0 }];
}

/** By name where that means the same nodes, so that a cut follows a node that is moved. */
export function sideNamed(name: string, world: World): Side {
  const nodes = disjointGroups(world.groups, world.nodes).find((group) => group.name === name)?.nodes ?? [];
  return lookUp(world.groups, name)?.length === nodes.length ? { group: name } : { nodes: [...nodes] };
}
