import { hubsIn } from '#shared/analysis/hubs.ts';
import { namedSides } from '#shared/analysis/narrative/partition.ts';
import { accountOf } from '#shared/analysis/network/account.ts';
import { disjointGroups, sideName, type NamedGroup } from '#shared/analysis/sides.ts';
import { isRunning } from '#shared/analysis/network/sides.ts';
import type { ClusterStatus } from '#shared/analysis/situation.ts';
import { isCutBothWays, isFlapping } from '#shared/analysis/network/cuts.ts';
import type { Simulation, World } from '#shared/engine/api.ts';
import { membersOf } from '#shared/sim/members.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { latestVoters, type SideMember } from '#shared/systems/system.ts';
import type { Phrase } from '../questions/phrase.ts';
import type { Rules } from './rules.ts';
import { phrase, type PhraseKey } from './wording.ts';

/** The running nodes on each side of a partition. */
export type Sides = readonly [NamedGroup, NamedGroup];

/** The sides of the current partition, or else those that the large button will separate. Null unless there are two. */
export function twoSides(simulation: Simulation, situation: ClusterStatus): Sides | null {
  const { world } = simulation;
  const isCut = world.wholeSince === null;
  const running = world.nodes.filter((node) => isRunning(world, node));
  const [a, b, third] = isCut
    ? namedSides(simulation, accountOf(simulation, situation))
    : firstAndRest(disjointGroups(world.groups, running));
  if (a === undefined || b === undefined || third !== undefined) return null;
  if (a.name === b.name || b.name === '') return null;
  return !isCut || areSeparated(world, [a, b]) ? [a, b] : null;
}

/** The large button cuts the first group off from all the others. */
function firstAndRest(groups: readonly NamedGroup[]): readonly NamedGroup[] {
  const [first, ...others] = groups;
  if (first === undefined || others.length < 2 || others.some(({ name }) => name === '')) return groups;
  const rest = { nodes: others.flatMap(({ nodes }) => nodes) };
  return [first, { ...rest, name: sideName(rest, groups, [first, rest]) }];
}

/** Whether nothing at all gets from one side to the other. */
export function areSeparated(world: World, [a, b]: Sides): boolean {
  return !isFlapping(world) && isCutBothWays(world, a.nodes, b.nodes);
}

export function votersOf({ header, plan, world }: Simulation): readonly NodeId[] {
  const members = membersOf(header);
  return latestVoters(viewsOf(world, world.nodes), plan.system.voters?.(members, plan.knobs) ?? members);
}

export function countOn({ nodes }: NamedGroup, counted: readonly NodeId[]): number {
  return counted.filter((node) => nodes.includes(node)).length;
}

/** The sides' sizes, and where the nodes are on which a write to `key` depends. */
export function describeLayout(simulation: Simulation, rules: Rules, sides: Sides, key: string): Phrase[] {
  const [a, b] = sides;
  const sizes = phrase('layout.sizes', { a: a.name, onA: a.nodes.length, b: b.name, onB: b.nodes.length });
  return [sizes, ...describeRoles(simulation, rules, sides, key)];
}

function describeRoles(simulation: Simulation, { dependsOn }: Rules, sides: Sides, key: string): Phrase[] {
  const { header, world, plan } = simulation;
  const [a, b] = sides;
  const shares = (what: PhraseKey, nodes: readonly NodeId[]): Phrase[] => [
    phrase(what, {
      key,
      count: nodes.length,
      a: a.name,
      onA: countOn(a, nodes),
      b: b.name,
      onB: countOn(b, nodes),
    }),
  ];
  const place = (what: PhraseKey, side: NamedGroup | undefined): Phrase[] =>
    side === undefined ? [] : [phrase(what, { key, side: side.name })];
  switch (dependsOn) {
    case 'nothing':
      return [];
    case 'majority': {
      const voters = votersOf(simulation);
      if (voters.length === a.nodes.length + b.nodes.length) return [];
      return shares(hubsIn(simulation) === null ? 'layout.voters' : 'layout.hubs', voters);
    }
    case 'replicas':
      return shares('layout.replicas', plan.system.placement?.(key, membersOf(header), plan.knobs) ?? []);
    case 'owner':
      return place(
        'layout.owner',
        sides.find((side) => serves(simulation, side, key)),
      );
    case 'primary':
      return place(
        'layout.primary',
        sides.find(({ nodes }) => nodes.some((node) => world.view(node).role === 'primary')),
      );
  }
}

function serves(
  { header, world, plan: { system, knobs } }: Simulation,
  side: NamedGroup,
  key: string,
): boolean {
  const [views, members] = [viewsOf(world, side.nodes), membersOf(header)];
  return system.judgeKey === undefined
    ? system.judge(views, members, knobs).state === 'serving'
    : system.judgeKey(key, views, members, knobs) === 'read-write';
}

function viewsOf(world: World, nodes: readonly NodeId[]): SideMember[] {
  return nodes.map((node) => ({ node, view: world.view(node) }));
}
