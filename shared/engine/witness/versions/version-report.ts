import type { NodeId, Operation } from '#shared/sim/operation.ts';
import type { Holding, Siblings, VersionId } from '../log.ts';
import { driversIn, IDS_PER_INCARNATION, type OpenWorld } from '../open-world.ts';
import type { WitnessedStore } from '../stores.ts';
import type { NodeReport, Stored, StoredVersion, VersionReader } from './readers/reader.ts';
import type { VersionLog } from './version-log.ts';
import { isWholeValueWrite } from './whole-value.ts';

/** Enters what a store's reader reports in the log. */
export class VersionReport implements NodeReport {
  readonly #log: VersionLog;
  readonly #world: OpenWorld;
  readonly #store: WitnessedStore<VersionReader>;
  /** Readers report the same object for all nodes that have the same version, which can be a thousand. */
  readonly #holdings = new WeakMap<Stored, Holding>();
  #node: NodeId = '';

  constructor(log: VersionLog, world: OpenWorld, store: WitnessedStore<VersionReader>) {
    this.#log = log;
    this.#world = world;
    this.#store = store;
  }

  /** What is reported from now on is about this node. */
  about(node: NodeId): this {
    this.#node = node;
    return this;
  }

  keys(): string[] {
    return [...this.#log.keys()].filter((key) => this.#store.has(key) && this.isWatched(key));
  }

  isWatched(key: string): boolean {
    return this.#log.of(key)?.isComplete === true;
  }

  /** In these systems a client talks only to its own node, and waits for each request as long as that node runs. */
  writeOf(requestId: number): Operation | undefined {
    const store = this.#store;
    const driver = store.stateIn(driversIn(this.#world.node(this.#node).driver));
    const operation = store.reader.pendingOperation(
      driver,
      store.ownRequestId(requestId % IDS_PER_INCARNATION),
    );
    // A part of an application's operation, such as `n1-4/2`, may depend on what that has read.
    const isFollowed = operation !== undefined && !operation.id.includes('/') && isWholeValueWrite(operation);
    return isFollowed ? operation : undefined;
  }

  operationOf(requestId: number): string | undefined {
    return this.writeOf(requestId)?.id;
  }

  forward(alias: string, operation: string): void {
    if (this.forwarded(alias) !== operation) this.#log.add(['forward', this.#qualify(alias), operation]);
  }

  forwarded(alias: string): string | undefined {
    return this.#log.operationOf(this.#qualify(alias));
  }

  create(key: string, version: StoredVersion, operation: string, isConfirmedByHint = false): void {
    if (this.isWatched(key)) this.#idOf(key, version, operation, isConfirmedByHint);
  }

  store(key: string, stored: Stored, operation?: string): void {
    if (!this.isWatched(key)) return;
    let holding = this.#holdings.get(stored);
    if (holding === undefined)
      this.#holdings.set(stored, (holding = this.#holdingOf(key, stored, operation)));
    this.#log.hold(key, this.#node, holding);
  }

  previous(key: string): string | undefined {
    const [copies] = this.#log.holdingOf(key, this.#node);
    const [id] = copies;
    return id === undefined ? undefined : this.#log.of(key)?.versions.get(id)?.name;
  }

  #holdingOf(key: string, { copies, hints = [] }: Stored, operation: string | undefined): Holding {
    const held: VersionId[] = [];
    const siblings: Siblings[] = [];
    const hinted: VersionId[] = [];
    for (const copy of copies) {
      const ids = copy.map((version) => this.#idOf(key, version, operation, false));
      for (const id of ids) include(held, id);
      if (ids.length > 1) siblings.push(ids);
    }
    for (const version of hints) include(hinted, this.#idOf(key, version, operation, false));
    return [held, siblings, hinted];
  }

  #idOf(
    key: string,
    version: StoredVersion,
    operation: string | undefined,
    isConfirmedByHint: boolean,
  ): VersionId {
    const { name, timestamp = null } = version;
    return (
      this.#log.idOf(key, name) ??
      this.#log.add(['version', key, name, operation ?? null, timestamp, isConfirmedByHint])
    );
  }

  #qualify(alias: string): string {
    return `${this.#store.name}/${alias}`;
  }
}

function include(ids: VersionId[], id: VersionId): void {
  if (!ids.includes(id)) ids.push(id);
}
