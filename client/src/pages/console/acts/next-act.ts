import { keysOf, lookUp } from '../../../../../shared/base/table.ts';
import type { Simulation } from '../../../../../shared/engine/api.ts';
import { currentEngine } from '../../../../../shared/engine/engines.ts';
import { hasMembership } from '../../../../../shared/systems/system.ts';
import { CLUSTERS_MAX, type ActClusterSummary, type Overflow } from '../../../../../shared/wire/classroom.ts';
import type { ServerPayload } from '../../../../../shared/wire/events.ts';
import type { Chosen, Start } from '../../../features/cluster-setup/draft.svelte.ts';

/** The server's defaults for one cluster, and for all clusters together. */
const NODES_MAX = 300;
const CLASS_NODES_MAX = 1200;
const GROUPS_MAX = 26;

type ClassroomSummary = ServerPayload<'classroom'>;

/** What the form of the next act begins with: what is played now, with a node for everybody. `fold`: of any cluster. */
export function startOf(summary: ClassroomSummary, { header, world }: Simulation): Start {
  const [first = null, second = null] = kindsOf(summary.clusters);
  const spares = header.spares?.length ?? 0;
  const membersOf = (cluster: ActClusterSummary | null): number => {
    if (cluster === null) return 0;
    const system = currentEngine.systems.find(({ id }) => id === cluster.system);
    return cluster.nodes - (system !== undefined && hasMembership(system) ? spares : 0);
  };
  const nodes = membersOf(first) + membersOf(second);
  // Where further clusters begin, they make room; each stays as large as it is.
  const needed = summary.overflow === 'grow' ? 0 : summary.students + summary.waiting;
  const choose = (system: string): Chosen => ({
    system,
    knobs: system === header.system ? header.knobs : {},
  });
  const groups = keysOf(world.groups).filter((name) => (lookUp(world.groups, name)?.length ?? 0) > 0);
  return {
    first: choose(first?.system ?? header.system),
    second: second === null ? null : choose(second.system),
    workload: first?.workload ?? header.workload,
    nodes: Math.min(NODES_MAX, Math.max(nodes, needed)),
    spares,
    groups: Math.min(GROUPS_MAX, Math.max(1, groups.length)),
    stores: header.stores ?? {},
    overflow: summary.overflow,
  };
}

/** One cluster of each system that is played. */
function kindsOf(clusters: readonly ActClusterSummary[]): ActClusterSummary[] {
  return clusters.filter(({ system }, at) => clusters.findIndex((other) => other.system === system) === at);
}

/** What becomes of the people when an act begins. */
export type SeatingPreview = {
  readonly people: number;
  /** Students who have no node now. */
  readonly waiting: number;
  /** Everybody stays at the node that they have. */
  readonly keeps: boolean;
  readonly clusters: number;
  /** Of all clusters together. */
  readonly nodes: number;
};

/** Works out what the server will do with an act of these forms. */
export function seatingPreviewOf(
  forms: readonly { readonly nodes: number }[],
  overflow: Overflow,
  summary: Pick<ClassroomSummary, 'students' | 'waiting' | 'sharing' | 'clusters'>,
): SeatingPreview {
  const { students: people, waiting } = summary;
  const sizes = forms.map(({ nodes }) => nodes);
  let nodes = sizes.reduce((sum, size) => sum + size, 0);
  while (overflow === 'grow' && nodes < people && sizes.length < CLUSTERS_MAX) {
    const next = sizes[sizes.length % Math.max(1, forms.length)] ?? 0;
    if (next === 0 || nodes + next > CLASS_NODES_MAX) break;
    sizes.push(next);
    nodes += next;
  }
  const isAsNow =
    sizes.length === summary.clusters.length &&
    sizes.every((size, i) => size >= (summary.clusters[i]?.nodes ?? 0));
  return { people, waiting, keeps: isAsNow && summary.sharing.length === 0, clusters: sizes.length, nodes };
}
