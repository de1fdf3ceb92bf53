import { keysOf, lookUp, type Table } from '#shared/base/table.ts';
import type { Input, Output, ProtocolTypes } from '#shared/sim/protocol.ts';
import { MAIN_STORE, partOf, storeName, untag } from '#shared/systems/stores/parts.ts';
import type { Command } from '../command.ts';
import type { Header } from '../header.ts';
import { mongoReader } from './readers/mongodb.ts';
import { primaryReplicaReader } from './readers/primary-replica.ts';
import type { Reader } from './readers/reader.ts';
import { redisReader } from './readers/redis-cluster.ts';
import { cassandraReader } from './versions/readers/cassandra.ts';
import { lastWriteWinsReader } from './versions/readers/last-write-wins.ts';
import { outboxReader } from './versions/readers/outbox.ts';
import type { VersionReader } from './versions/readers/reader.ts';
import { riakReader } from './versions/readers/riak.ts';

type AnyInput = Input<ProtocolTypes>;
type AnyOutput = Output<ProtocolTypes>;
type Tagged = {
  readonly store: string;
  readonly message: object;
  readonly request: object;
  readonly reply: object;
};

/** The systems in which a failover can discard confirmed writes. */
const FAILOVER_READERS: Readonly<Table<Reader>> = {
  mongodb: mongoReader,
  'primary-replica': primaryReplicaReader,
  'redis-cluster': redisReader,
};

/** The systems in which an earlier write's version can beat a later one's. */
const VERSION_READERS: Readonly<Table<VersionReader>> = {
  cassandra: cassandraReader,
  'last-write-wins': lastWriteWinsReader,
  outbox: outboxReader,
  riak: riakReader,
};

/** Their students reserve, add and count, which versions do not judge, and a thousand of them must not pay for watching. */
const UNVERSIONED_WORKLOADS: readonly string[] = ['canvas', 'shop'];

export function hasFailoverReader(system: string): boolean {
  return lookUp(FAILOVER_READERS, system) !== undefined;
}

/** A cluster's stores that have a reader, by its kind. */
export type WitnessedStores = {
  readonly failover: readonly WitnessedStore[];
  readonly versioned: readonly WitnessedStore<VersionReader>[];
};

export function witnessedStores(header: Header): WitnessedStores {
  const versioned = UNVERSIONED_WORKLOADS.includes(header.workload)
    ? []
    : storesWith(VERSION_READERS, header);
  return { failover: storesWith(FAILOVER_READERS, header), versioned };
}

export function needsWitness(header: Header): boolean {
  const { failover, versioned } = witnessedStores(header);
  return failover.length + versioned.length > 0;
}

/**
 * Whether a command starts the watch for lost values. Where fates are inferred, a write of a whole value can be lost
 * only with a disk, or to an earlier write from a faster clock.
 */
export function canLoseValues(header: Header, command: Command): boolean {
  const losesDisk = command.kind === 'crash' && command.disk === 'lost';
  const isSkew = command.kind === 'skew' && (command.offset !== 0 || (command.drift ?? 0) !== 0);
  const changesClock = isSkew || command.kind === 'jump';
  return (losesDisk || changesClock) && mayWatchLosses(header);
}

/** Whether a cluster can have writes that no reader follows, in a workload that is watched at all. */
export function mayWatchLosses({ workload, system, stores = {} }: Header): boolean {
  const systems = [system, ...keysOf(stores).map((name) => lookUp(stores, name)?.system ?? system)];
  return !UNVERSIONED_WORKLOADS.includes(workload) && !systems.every(hasFailoverReader);
}

function storesWith<R>(readers: Readonly<Table<R>>, { system, stores }: Header): WitnessedStore<R>[] {
  return [MAIN_STORE, ...keysOf(stores ?? {})].flatMap((name) => {
    const reader = lookUp(readers, lookUp(stores ?? {}, name)?.system ?? system);
    return reader === undefined ? [] : [new WitnessedStore(name, reader, stores)];
  });
}

/** Finds one store's part in the states, inputs and outputs of a cluster that may run several (`systems/stores`). */
export class WitnessedStore<R = Reader> {
  readonly name: string;
  readonly reader: R;
  readonly #stores: Table<unknown>;
  /** All stores in order; null in a cluster without additional ones, where nothing is tagged. */
  readonly #names: readonly string[] | null;

  constructor(name: string, reader: R, stores: Header['stores']) {
    this.name = name;
    this.reader = reader;
    this.#stores = stores ?? {};
    this.#names = stores === undefined ? null : [MAIN_STORE, ...keysOf(stores)];
  }

  has(key: string): boolean {
    return storeName(this.#stores, key) === this.name;
  }

  stateIn(state: object): object {
    return this.#names === null ? state : partOf(state as Table<object>, this.name);
  }

  /** The ID under which a request of this store's driver leaves the combined driver. */
  requestId(id: number): number {
    return this.#names === null ? id : id * this.#names.length + this.#names.indexOf(this.name);
  }

  /** Reverses `requestId`. */
  ownRequestId(id: number): number {
    return this.#names === null ? id : Math.floor(id / this.#names.length);
  }

  /** Null for another store's input. */
  inputIn(input: AnyInput): AnyInput | null {
    if (this.#names === null) return input;
    switch (input.kind) {
      case 'message':
        return this.#owns(input.message) ? { ...input, message: input.message.message } : null;
      case 'request':
        return this.#owns(input.request) ? { ...input, request: input.request.request } : null;
      case 'timer': {
        const [store, timer] = untag(input.timer);
        return store === this.name ? { kind: 'timer', timer } : null;
      }
      default:
        return input;
    }
  }

  /** Readers need only the messages and replies. */
  outputsIn(outputs: readonly AnyOutput[]): readonly AnyOutput[] {
    if (this.#names === null) return outputs;
    return outputs.flatMap((output): AnyOutput[] => {
      if (output.kind === 'send' && this.#owns(output.message))
        return [{ ...output, message: output.message.message }];
      return output.kind === 'reply' && this.#owns(output.reply)
        ? [{ ...output, reply: output.reply.reply }]
        : [];
    });
  }

  #owns(tagged: object): tagged is Tagged {
    return (tagged as Tagged).store === this.name;
  }
}
