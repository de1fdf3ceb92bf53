import * as v from 'valibot';
import type { Entry } from '../../../shared/engine/command.ts';
import type { Simulation } from '../../../shared/engine/api.ts';
import { operationId, type NodeId } from '../../../shared/sim/operation.ts';

/** How many of the latest references can be asked for. */
const REMEMBERED = 10_000;

/** As much of a recording's line as is needed here; the line was checked when the recording was opened. */
const OperateLine = v.looseObject({
  seq: v.number(),
  ref: v.nullable(v.string()),
  command: v.looseObject({ kind: v.literal('operate'), node: v.string() }),
});

/**
 * Which operation each `operate` became. A node numbers what is asked of it in the order of the recording, also
 * while it is paused, so the name is known long before the node takes the operation.
 */
export class OperationNames {
  readonly #read: () => Promise<string | undefined>;
  /** How often each node was asked so far, and when this life of the server began. */
  readonly #counts: Map<NodeId, number>;
  readonly #before: { readonly seq: number; readonly counts: ReadonlyMap<NodeId, number> };
  readonly #names = new Map<string, string>();
  #earlier: Promise<ReadonlyMap<string, string>> | null = null;

  /** `read`: the text of the recording as far as it is written; undefined where it cannot be read. */
  constructor(simulation: Simulation, read: () => Promise<string | undefined>) {
    this.#read = read;
    const counts = simulation.header.nodes.map((node): [NodeId, number] => [
      node,
      simulation.world.asked(node),
    ]);
    this.#before = { seq: simulation.seq, counts: new Map(counts) };
    this.#counts = new Map(counts);
  }

  /** Follows the recording. */
  applied(entries: readonly Entry[]): void {
    for (const { command, ref } of entries) {
      if (command.kind !== 'operate') continue;
      const count = (this.#counts.get(command.node) ?? 0) + 1;
      this.#counts.set(command.node, count);
      if (ref !== null) this.#names.set(ref, operationId(command.node, count));
    }
    for (const ref of this.#names.keys()) {
      if (this.#names.size <= REMEMBERED) break;
      this.#names.delete(ref);
    }
  }

  /** The id of the operation that was asked with this reference; null when it was too long ago. */
  async find(ref: string): Promise<string | null> {
    const name = this.#names.get(ref);
    if (name !== undefined) return name;
    this.#earlier ??= this.#readEarlier().catch(() => {
      this.#earlier = null;
      return new Map<string, string>();
    });
    return (await this.#earlier).get(ref) ?? null;
  }

  /** Reads backwards what was recorded before this life of the server: whoever asks again does so within seconds. */
  async #readEarlier(): Promise<ReadonlyMap<string, string>> {
    const names = new Map<string, string>();
    const counts = new Map(this.#before.counts);
    const lines = ((await this.#read()) ?? '').split('\n');
    for (let i = lines.length - 1; i >= 0 && names.size < REMEMBERED; i--) {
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
  // A checkpoint can be long, and is none.
  if (!line.includes('"kind":"operate"')) return null;
  try {
    const parsed = v.safeParse(OperateLine, JSON.parse(line));
    return parsed.success ? parsed.output : null;
  } catch {
    return null;
  }
}
