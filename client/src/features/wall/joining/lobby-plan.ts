import { hubsIn, type Hubs } from '#shared/analysis/hubs.ts';
import type { NamedGroup } from '#shared/analysis/sides.ts';
import type { ReadySetup } from '#shared/boards/boards.ts';
import { layoutOf, setupForm } from '#shared/boards/setups.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { studentNodesOf } from '#shared/round/class-size.ts';
import { GROUP_COUNTS, MINORITY_SHARE } from '#shared/round/groups.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { hubsOf } from '#shared/systems/common/hubs/layout.ts';

/** The cluster that a lobby draws. */
export type LobbyPlan = {
  readonly groups: readonly NamedGroup[];
  readonly hubs: Hubs | null;
  /** The nodes that have a student. */
  readonly taken: readonly NodeId[];
};

/**
 * The cluster that the round will have. A ready set-up whose students share nodes starts again in a larger one, which
 * is drawn with the usual sizes of its groups. Any other cluster stays as it is.
 */
export function lobbyPlanOf(
  simulation: Simulation,
  groups: readonly NamedGroup[],
  setup: ReadySetup | null,
  students: number,
): LobbyPlan {
  const { header, plan, class: classState } = simulation;
  const studentNodes = studentNodesOf(header);
  if (setup === null || students <= studentNodes.length) {
    const taken = studentNodes.filter((node) => classState.seats[node]?.by === 'student');
    return { groups, hubs: hubsIn(simulation), taken };
  }
  const groupCount = GROUP_COUNTS.find((count) => count === groups.length);
  const form = setupForm(setup, students, undefined, groupCount);
  const nodes = Array.from({ length: form.nodes }, (_, i) => `n${i + 1}`);
  const hubs = hubsOf(nodes, form.knobs);
  const taken = nodes.slice(hubs.length, hubs.length + students);
  const reserve = nodes.slice(hubs.length + students);
  const fixedGroups = layoutOf(setup.id)?.groupsOf(nodes);
  return {
    groups: groups.map(({ name }, i) => ({
      name,
      nodes: fixedGroups?.[i] ?? [hubs, taken, reserve].flatMap((some) => shareOf(some, i, groups.length)),
    })),
    hubs: hubs.length === 0 ? null : { kind: plan.system.hasLeader ? 'member' : 'relay', nodes: hubs },
    taken,
  };
}

/** Two groups are a minority and a majority, and more are of equal size. */
function shareOf(nodes: readonly NodeId[], group: number, groupCount: number): NodeId[] {
  const startOf = (index: number): number =>
    groupCount === 2 && index === 1
      ? Math.round(MINORITY_SHARE * nodes.length)
      : Math.floor((index * nodes.length) / groupCount);
  return nodes.slice(startOf(group), startOf(group + 1));
}
