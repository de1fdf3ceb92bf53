import { isRunning } from '#shared/analysis/network/sides.ts';
import { readRequest } from '#shared/boards/reads/auction.ts';
import { READS_MAX, type Choice, type Stage } from '#shared/boards/reads/model.ts';
import { readOfRef, refOfRead, type ReadKey } from '#shared/boards/reads/read-ref.ts';
import type { Entry } from '#shared/engine/command.ts';
import { operationId, type NodeId, type OperationRecord } from '#shared/sim/operation.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import { NODE_DOWN } from '../refusals.ts';

const NO_READS_LEFT = refusal(
  'refused',
  `You have used all ${READS_MAX} reads. Wait for the next step.`,
  'no-reads-left',
);
const STILL_WAITING = refusal(
  'refused',
  'Wait for the answer to your last read, then ask again.',
  'still-waiting',
);

/** `id` is null while the read is being recorded. */
export type Read = ReadKey & { readonly node: NodeId; id: string | null };

/** Sends the reads of one round in one cluster, and knows whose they are. The request IDs in the recording say so too. */
export class ReadLog {
  readonly cluster: Cluster;
  readonly round: number;
  readonly #byReader = new Map<string, Read[]>();
  readonly #operations = new Map<string, OperationRecord>();
  #loading: Promise<void> | null = null;
  #isLoaded: boolean;

  constructor(cluster: Cluster, round: number) {
    this.cluster = cluster;
    this.round = round;
    this.#isLoaded = !cluster.sequencer.simulation.world.operations.some(({ kind }) => kind === 'read');
  }

  get isLoaded(): boolean {
    return this.#isLoaded;
  }

  get all(): Read[] {
    return [...this.#byReader.values()].flat();
  }

  /** Recovers the reads that were sent before a restart or failover. Throws what `readEntries` throws. */
  async load(readEntries: () => Promise<readonly Entry[]>): Promise<void> {
    if (this.#isLoaded) return;
    await (this.#loading ??= readEntries()
      .then((entries) => this.#addRecorded(entries))
      .finally(() => (this.#loading = null)));
  }

  readsOf(reader: string, stage: Stage, choice?: Choice): Read[] {
    const reads = this.#byReader.get(reader) ?? [];
    return reads.filter((read) => read.stage === stage && read.choice === (choice ?? read.choice));
  }

  hasReader(reader: string): boolean {
    return (this.#byReader.get(reader)?.length ?? 0) > 0;
  }

  hasSent({ reader, stage, choice, number }: ReadKey): boolean {
    return number <= this.readsOf(reader, stage, choice).length;
  }

  /** Undefined until its node has begun it. */
  operationOf({ id }: Read): OperationRecord | undefined {
    const { operations } = this.cluster.sequencer.simulation.world;
    for (const operation of operations.slice(this.#operations.size))
      this.#operations.set(operation.id, operation);
    return this.#operations.get(id ?? '');
  }

  isWaiting(read: Read): boolean {
    return (this.operationOf(read)?.returned ?? null) === null;
  }

  /** A retry or a double tap has the same request ID, and so counts once. Throws OutcomeUnknown. */
  async send(key: ReadKey, node: NodeId): Promise<RequestResult<object>> {
    const { reader, stage, choice, number } = key;
    const known = this.readsOf(reader, stage, choice)[number - 1];
    if (typeof known?.id === 'string') return { ok: true };
    const problem = known === undefined ? this.#check(key, node) : null;
    if (problem !== null) return problem;
    const read = known ?? this.#add({ ...key, node, id: null });
    try {
      const result = await this.cluster.operate(node, refOfRead(this.round, key), readRequest(choice));
      if (result.ok) read.id = result.id;
      return result;
    } finally {
      if (read.id === null)
        this.#byReader.set(reader, this.#byReader.get(reader)?.filter((one) => one !== read) ?? []);
    }
  }

  #check({ reader, stage, choice, number }: ReadKey, node: NodeId): Refusal | null {
    const earlier = this.readsOf(reader, stage, choice);
    if (this.readsOf(reader, stage).length >= READS_MAX) return NO_READS_LEFT;
    if (number !== earlier.length + 1)
      return refusal('refused', `number: your next read is ${earlier.length + 1}`, 'still-waiting');
    if (!isRunning(this.cluster.sequencer.simulation.world, node)) return NODE_DOWN;
    return earlier.some((read) => read.node === node && this.isWaiting(read)) ? STILL_WAITING : null;
  }

  #add(read: Read): Read {
    this.#byReader.set(read.reader, [...(this.#byReader.get(read.reader) ?? []), read]);
    return read;
  }

  #addRecorded(entries: readonly Entry[]): void {
    const counts = new Map<NodeId, number>();
    for (const { command, ref } of entries) {
      if (command.kind !== 'operate') continue;
      const { node } = command;
      const count = (counts.get(node) ?? 0) + 1;
      counts.set(node, count);
      const key = readOfRef(ref, this.round);
      if (key !== null) this.#add({ ...key, node, id: operationId(node, count) });
    }
    this.#isLoaded = true;
  }
}
