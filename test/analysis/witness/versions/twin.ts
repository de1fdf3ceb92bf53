import { valueAt } from '#shared/systems/common/hubs/shared-table.ts';
import { placement } from '#shared/systems/common/ring.ts';

/*
 * The definitions of shared/analysis/fates/README.md, applied literally and slowly to the traced engine, whose stored
 * versions carry the IDs of their writes. It looks at a node's disk after every input, and before every request.
 */

const isNotApplied = (write) => write.class === 'fail' || write.result?.applied === false;
const isConfirmed = (write) => write.class === 'ok';
const precedes = (first, second) => isConfirmed(first) && first.returned < second.invoked;

/** A node's copies and hints of a key. Each is a list of `{ id, timestamp }`. */
const READ_DISK = {
  'last-write-wins': ({ disk }, key) => {
    const registers = disk.data ? [disk.data[key]] : [valueAt(disk.copy, key), disk.unconfirmed?.[key]];
    // A node keeps its own write beside the relayed one until the relay has it, or has a later one.
    const register = registers.findLast(Boolean);
    return { copies: register ? [[{ id: register.id, timestamp: register.at }]] : [] };
  },
  outbox: ({ disk }, key, { trace }) => ({ copies: [trace.historyOf(disk.data, key).map((id) => ({ id }))] }),
  riak: ({ durable }, key, { view }) => {
    const vnodes = view().role === 'spare' ? [] : Object.values(durable.vnodes);
    const contents = vnodes.map((vnode) => vnode[key]?.entry.object.values.map(({ value }) => value) ?? []);
    const split = (all) =>
      all.some(({ deleted }) => !deleted) ? [all.filter(({ deleted }) => !deleted)] : all.map((one) => [one]);
    return { copies: contents.flatMap(split) };
  },
  cassandra: ({ self, durable, ring, futures = [], knobs }, key, { trace, view, writeOf }) => {
    if (durable.statuses && view().role === 'spare') return { copies: [] };
    const versionOf = (cell) => {
      const isSame = ({ at, value, deleted, writer }) =>
        at === cell.at &&
        value === cell.value &&
        (deleted === null) === (cell.deleted === null) &&
        writeOf(writer).key === key &&
        !isNotApplied(writeOf(writer));
      const id = trace.cells().find(isSame)?.writer ?? trace.writerOf(cell);
      const isAny = (writeOf(id).options?.consistency ?? knobs.consistency) === 'ANY';
      return { id, timestamp: cell.at, isAny };
    };
    const cellsIn = (row = {}) => [row['/value'] ?? row['/'] ?? []].flat();
    const stored = cellsIn(durable.rows[key]);
    const isReplica =
      !ring || [ring, ...futures].some((one) => placement(key, one, knobs.replicationFactor).includes(self));
    return {
      copies: isReplica
        ? [(stored.length > 0 ? stored : trace.historyOf(durable.rows, key)).map(versionOf)]
        : [],
      hints: Object.values(durable.hints).flatMap((hints) => cellsIn(hints[key]?.cells).map(versionOf)),
    };
  },
};

export class Twin {
  readonly simulation;
  readonly #trace;
  /** By key: what each node has, and what the cluster had after each input that changed it. */
  readonly #keys = new Map();
  readonly #writes = new Map();
  readonly #sides = new Map();
  #noted = 0;

  constructor({ engine, trace }, header) {
    trace.reset();
    this.#trace = trace;
    this.simulation = engine.fold(header);
    trace.onStep = (node) => this.#look(node);
  }

  /** By operation ID: its fate, and the IDs that would be a true cause of it. */
  fates() {
    const writes = [...this.#writes.values()];
    return new Map(
      writes.map((write) => [
        write.id,
        this.#judge(
          write,
          writes.filter(({ key }) => key === write.key),
        ),
      ]),
    );
  }

  #look(id) {
    const { world, header } = this.simulation;
    for (const operation of world.operations.slice(this.#noted)) this.#note(operation);
    this.#noted = world.operations.length;
    const node = world.node(id);
    for (const [key, seen] of this.#keys) {
      const store = key.startsWith('other/') ? 'other' : '';
      const part = (whole) => (header.stores ? whole[store] : whole);
      const tools = {
        trace: this.#trace,
        view: () => (header.stores ? { role: 'replica' } : world.view(id)),
        writeOf: (writer) => this.#writes.get(writer),
      };
      const read = READ_DISK[header.stores?.[store]?.system ?? header.system];
      const hasDisk = node.up || node.durable !== null;
      seen.nodes.set(id, hasDisk ? read(part(node.replica), key, tools) : { copies: [] });
      const sample = this.#sample(key, [...seen.nodes.values()]);
      const text = JSON.stringify(sample);
      if (text !== seen.text) seen.samples.push({ ...sample, at: world.now });
      seen.text = text;
    }
  }

  #note(operation) {
    if (!['write', 'delete', 'cas', 'merge'].includes(operation.kind)) return;
    const { world } = this.simulation;
    this.#writes.set(operation.id, operation);
    if (!this.#keys.has(operation.key)) this.#keys.set(operation.key, { nodes: new Map(), samples: [] });
    if (world.wholeSince !== null) return;
    const partition = world.faults.flatMap(({ id, kind }) => (kind === 'link' ? [] : id)).join();
    this.#sides.set(operation, { partition, first: world.reachableFrom(operation.node)[0] });
  }

  #sample(key, nodes) {
    const copies = nodes.flatMap((node) => node.copies);
    const isCopy = (hint) => hint.isAny || copies.flat().every(({ timestamp }) => timestamp < hint.timestamp);
    const versions = [...copies.flat(), ...nodes.flatMap(({ hints = [] }) => hints).filter(isCopy)];
    const deletes =
      versions.length > 0
        ? []
        : [...this.#writes.values()].filter(
            (write) =>
              write.key === key && write.kind === 'delete' && isConfirmed(write) && !isNotApplied(write),
          );
    const idsOf = (some) => [...new Set(some.map(({ id }) => id))].sort();
    return {
      held: idsOf([...versions, ...deletes.slice(-1)]),
      siblings: copies.filter(({ length }) => length > 1).map(idsOf),
      timestamps: Object.fromEntries(versions.map(({ id, timestamp }) => [id, timestamp]).sort()),
    };
  }

  #judge(write, ofKey) {
    if (isNotApplied(write)) return { fate: 'not-applied', causes: [] };
    const { samples } = this.#keys.get(write.key);
    const has = ({ held }) => held.includes(write.id);
    const hasTakenEffect = samples.some(
      (one) => has(one) && (one.held.length === 1 || one.siblings.flat().includes(write.id)),
    );
    if (!isConfirmed(write) && !hasTakenEffect) return { fate: 'unknown', causes: [] };

    const applied = ofKey.filter((one) => !isNotApplied(one));
    const overwritersOf = (earlier) =>
      applied.filter((one) => one !== earlier && !precedes(one, earlier) && succeedsAfter(one, earlier));
    const mayFollow = (later, earlier) =>
      later !== earlier &&
      !precedes(later, earlier) &&
      overwritersOf(earlier).some((one) => !precedes(later, one));
    const writesIn = ({ held }) => held.map((id) => this.#writes.get(id));
    const replaced = { fate: 'replaced', causes: overwritersOf(write).map(({ id }) => id) };

    const now = samples.at(-1);
    if (has(now)) {
      const others = writesIn(now).filter((other) => other !== write && isConfirmed(other));
      const rivals = others.filter(
        (other) =>
          (write.kind !== 'delete' || other.kind !== 'delete') &&
          (this.#areSeparated(write, other) || (!mayFollow(other, write) && !mayFollow(write, other))),
      );
      const shared = now.siblings.filter((ids) => ids.includes(write.id));
      const beside = shared.flat().filter((id) => id !== write.id);
      if (beside.length > 0) return { fate: 'conflicting', causes: beside };
      if (shared.length > 0 || rivals.length > 0)
        return { fate: 'conflicting', causes: rivals.map(({ id }) => id) };
      const timestamp = now.timestamps[write.id];
      const isNewer = (other) =>
        timestamp === undefined ? precedes(write, other) : now.timestamps[other.id] > timestamp;
      return others.some((other) => isNewer(other) && mayFollow(other, write))
        ? replaced
        : { fate: 'kept', causes: [] };
    }
    const answeredIn = isConfirmed(write) ? samples.findLastIndex(({ at }) => at <= write.returned) : 0;
    const losses = samples
      .slice(Math.max(samples.findLastIndex(has) + 1, answeredIn))
      .filter((sample) => !writesIn(sample).some((other) => mayFollow(other, write)));
    if (losses.length === 0) return replaced;
    const causes = losses.flatMap(({ held }) => (held.length > 0 ? held : [null]));
    return isConfirmed(write) ? { fate: 'lost', causes } : { fate: 'unknown', causes: [] };
  }

  #areSeparated(one, other) {
    const [a, b] = [this.#sides.get(one), this.#sides.get(other)];
    return a !== undefined && b !== undefined && a.partition === b.partition && a.first !== b.first;
  }
}

function succeedsAfter(later, earlier) {
  const found = earlier.kind === 'delete' ? null : earlier.value;
  if (later.kind === 'cas') return later.expected === found;
  const condition = later.options?.if;
  if (condition === undefined) return true;
  return condition === 'EXISTS' ? found !== null : found === (condition === 'NOT EXISTS' ? null : condition);
}
