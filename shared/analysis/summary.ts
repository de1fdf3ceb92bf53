import { accountOf } from './network/account.ts';
import type { Json } from '#shared/base/json.ts';
import { lookUp } from '#shared/base/table.ts';
import { errorKindOf, isCorrectRefusal } from '#shared/describe/outcome.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { isWrite, type NodeId } from '#shared/sim/operation.ts';
import type { SideStatus } from '#shared/systems/system.ts';
import { shortenAmong } from '#shared/text/shorten.ts';
import { keysOfWorkload } from '#shared/workloads/workload.ts';
import { fatesOf } from './fates/fates.ts';
import { idsWith } from './fates/model.ts';
import { assess, type Headline } from './situation.ts';

/**
 * How the writes of a run have ended. `lost`: how many of the confirmed ones have that fate. `abandoned`: how many
 * of those that failed went unanswered. A correct refusal is neither a confirmed write nor a failure, and is left out.
 */
export type Writes = {
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  readonly abandoned: number;
  readonly lost: number;
};

/** One side of a cluster in a few words. `holds`: what most of its nodes have of the workload's first key. */
export type SideSummary = {
  readonly groups: readonly string[];
  readonly nodes: number;
  readonly state: SideStatus['state'];
  readonly holds: string | null;
};

/** A cluster in so few words that a wall has room for thirty. */
export type ClusterSummary = {
  readonly headline: Headline;
  readonly conflicts: number;
  readonly sides: readonly SideSummary[];
  readonly writes: Writes;
};

/** So much of a value as has room in a small picture, characters. */
const SHOWN_MAX = 16;

/** `lost`: the number of lost writes, where it is known. Finding it takes far longer than the rest. */
export function summarize(simulation: Simulation, lost = countLost(simulation)): ClusterSummary {
  const { headline, conflicts, sides } = accountOf(simulation, assess(simulation));
  const key = keysOfWorkload(simulation.plan.workload)[0];
  const held = sides.map(({ nodes }) => (key === undefined ? null : heldAt(simulation, nodes, key)));
  const texts = held.filter((text) => text !== null);
  return {
    headline,
    conflicts,
    sides: sides.map(({ groups, nodes, state }, side) => {
      const text = held[side] ?? null;
      return {
        groups,
        nodes: nodes.length,
        state,
        holds: text === null ? null : shortenAmong(text, texts, SHOWN_MAX),
      };
    }),
    writes: { ...endsOf(simulation), lost },
  };
}

function endsOf({ world }: Simulation): Omit<Writes, 'lost'> {
  const writes = { ok: 0, fail: 0, info: 0, abandoned: 0 };
  for (const operation of world.operations) {
    if (operation.returned === null || !isWrite(operation) || isCorrectRefusal(operation)) continue;
    writes[operation.class]++;
    if (operation.class === 'fail' && errorKindOf(operation) === 'unanswered') writes.abandoned++;
  }
  return writes;
}

export function countLost(simulation: Simulation): number {
  return idsWith(fatesOf(simulation), 'lost').length;
}

/** The value that most of these nodes hold under a key, as text; null when none holds any. */
function heldAt({ world }: Simulation, nodes: readonly NodeId[], key: string): string | null {
  const counts = new Map<string, number>();
  for (const node of nodes) {
    const values = lookUp(world.view(node).data, key)?.values ?? [];
    const text = values.map(shown).join(' | ');
    if (values.length > 0) counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  const [most] = [...counts].sort((a, b) => b[1] - a[1]);
  return most?.[0] ?? null;
}

function shown(value: Json): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
