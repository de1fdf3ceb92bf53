import * as v from 'valibot';
import type { Entry } from '#shared/engine/command.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { operationId, type NodeId } from '#shared/sim/operation.ts';

/** How many recent request IDs can be looked up. */
const REQUEST_IDS_MAX = 10_000;

/** Only the fields needed here; the line was validated when the recording was opened. */
const OperateLine = v.looseObject({
  seq: v.number(),
  ref: v.nullable(v.string()),
  command: v.looseObject({ kind: v.literal('operate'), node: v.string() }),
});

/**
 * Maps request IDs to operation IDs. A node numbers its requests in recording order, even while it is paused, so the ID
 * is known before the node handles the request.
 */
export class OperationNames {
  readonly #read: () => Promise<string | undefined>;
  /** Requests per node: now, and (`#before`) when the cluster was opened. */
  readonly #counts: Map<NodeId, number>;
  readonly #before: { readonly seq: number; readonly counts: ReadonlyMap<NodeId, number> };
  readonly #names = new Map<string, string>();
  #earlier: Promise<ReadonlyMap<string, string>> | null = null;

  /** `read`: returns the recording written so far; undefined if there is none. */
  constructor(simulation: Simulation, read: () => Promise<string | undefined>) {
    this.#read = read;
    const counts = simulation.header.nodes.map((node): [NodeId, number] => [
      node,
      simulation.world.asked(node),
    ]);
    this.#before = { seq: simulation.seq, counts: new Map(counts) };
    this.#counts = new Map(counts);
  }

  applied(entries: readonly Entry[]): void {
    for (const { command, ref } of entries) {
      if (command.kind !== 'operate') continue;
      const count = (this.#counts.get(command.node) ?? 0) + 1;
      this.#counts.set(command.node, count);
      if (ref !== null) this.#names.set(ref, operationId(command.node, count));
    }
    for (const ref of this.#names.keys()) {
      if (this.#names.size <= REQUEST_IDS_MAX) break;
      this.#names.delete(ref);
    }
  }

  /** The operation ID for a request ID; null if the request is too old. */
  async find(ref: string): Promise<string | null> {
    const name = this.#names.get(ref);
    if (name !== undefined) return name;
    this.#earlier ??= this.#readEarlier().catch(() => {
      this.#earlier = null;
      return new Map<string, string>();
    });
    return (await this.#earlier).get(ref) ?? null;
  }

  /** Reads backwards from where the cluster was opened. Retries come within seconds, so recent entries suffice. */
  async #readEarlier(): Promise<ReadonlyMap<string, string>> {
    const names = new Map<string, string>();
    const counts = new Map(this.#before.counts);
    const lines = ((await this.#read()) ?? '').split('\n');
    for (let i = lines.length - 1; i >= 0 && names.size < REQUEST_IDS_MAX; i--) {
      const entry = readOperate(lines[i] ?? '');
      if (entry === null || entry.seq > this.#before.seq) continue;
      const { node } = entry.command;
      const count = counts.get(node) ?? 0;
      counts.set(node, count - 1);
      if (entry.ref !== null) names.set(entry.ref, operationId(node, count));
    }
    return names;
  }
}

function readOperate(line: string): v.InferOutput<typeof OperateLine> | null {
  // Avoids parsing checkpoints, which can be long.
  if (!line.includes('"kind":"operate"')) return null;
  try {
    const parsed = v.safeParse(OperateLine, JSON.parse(line));
    return parsed.success ? parsed.output : null;
  } catch {
    return null;
  }
}
