import { createSimulation } from '#shared/engine/engines.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { ReplicaView } from '#shared/sim/protocol.ts';
import { partitionOf } from '#shared/systems/dynamodb/placement.ts';
import type { FaultScenario } from '../support/fault-scenario.ts';

const LOOK_EVERY_MS = 100;
const LEADING_ROLES = ['leader', 'primary', 'master'];

/** The cluster at one time, straight from the kernel. */
export type Moment = {
  readonly at: number;
  readonly down: readonly NodeId[];
  /** Each direction that is cut, as `from to`. */
  readonly cuts: ReadonlySet<string>;
  readonly views: Readonly<Record<NodeId, ReplicaView>>;
};

/** A scenario's raw events, and its state ten times a second. It uses nothing of the analysis. */
export class WatchedRun {
  readonly scenario: FaultScenario;
  readonly moments: Moment[] = [];
  readonly messages: { kind: string; at: number; from: NodeId; to: NodeId }[] = [];
  readonly marks: { at: number; node: NodeId; name: string }[] = [];
  readonly world;
  readonly #partitions: number;

  /** `times`: further moments to look at. */
  constructor(scenario: FaultScenario, times: readonly number[]) {
    this.scenario = scenario;
    const simulation = createSimulation(scenario.header);
    this.world = simulation.world;
    this.#partitions = Number(simulation.plan.knobs['partitions'] ?? 1);
    this.world.observe = (event) => {
      if (event.flight !== undefined) {
        const { from, to } = event.flight;
        this.messages.push({ kind: event.kind, at: event.at, from, to });
      } else if (event.kind === 'mark')
        this.marks.push({ at: event.at, node: event.node, name: event.mark.name });
    };
    const grid = Array.from({ length: scenario.until / LOOK_EVERY_MS + 1 }, (_, i) => i * LOOK_EVERY_MS);
    const entries = [...scenario.entries];
    for (const at of [...new Set([...grid, ...times, ...entries.map((entry) => entry.at)])].sort(
      (a, b) => a - b,
    )) {
      simulation.advance(at);
      while (entries[0]?.at === at) simulation.apply(entries.shift());
      simulation.advance(at);
      this.moments.push(this.#look(at));
    }
  }

  at(time: number): Moment {
    return this.moments.findLast(({ at }) => at <= time) ?? this.moments[0];
  }

  between(from: number, until: number): Moment[] {
    return [this.at(from), ...this.moments.filter(({ at }) => at > from && at <= until)];
  }

  /** The running nodes that act as leaders. On DynamoDB, each partition of the keys has its own. */
  leadersAt({ views, down }: Moment, keys: readonly string[]): NodeId[] {
    const partitions = keys.map((key) => `p${partitionOf(key, this.#partitions)}`);
    const leads = ({ role, facts }: ReplicaView): boolean =>
      LEADING_ROLES.includes(role) ||
      facts.some(
        ([label, text]) => label === 'leads' && text.split(/,? /).some((one) => partitions.includes(one)),
      );
    return Object.keys(views).filter((node) => !down.includes(node) && leads(views[node]));
  }

  #look(at: number): Moment {
    const { world } = this;
    const nodes: NodeId[] = world.nodes;
    const down = nodes.filter((node) => !world.node(node).up || world.node(node).paused);
    const views = Object.fromEntries(nodes.map((node) => [node, world.view(node)]));
    const cuts = nodes.flatMap((from) =>
      nodes.filter((to) => world.isCut(from, to)).map((to) => `${from} ${to}`),
    );
    return { at, down, cuts: new Set(cuts), views };
  }
}

export function reaches({ cuts, down }: Moment, from: NodeId, to: NodeId): boolean {
  return !down.includes(to) && !cuts.has(`${from} ${to}`) && !cuts.has(`${to} ${from}`);
}

export function valuesAt({ views }: Moment, node: NodeId, key: string): readonly unknown[] {
  return views[node].data[key]?.values ?? [];
}
