import type { Transaction, ZabDurable, ZabState } from '#shared/systems/zookeeper/types.ts';
import { isServed } from '#shared/systems/hbase/region-moves.ts';
import { regionOf, REGIONS } from '#shared/systems/hbase/regions.ts';
import type { HBaseDurable, HBaseState, RegionServer } from '#shared/systems/hbase/types.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { World } from '#shared/sim/world.ts';
import { Violation, type Invariants } from '../../support/fuzz.ts';
import { ZabInvariants } from '../zookeeper/zab-invariants.ts';

/**
 * The ZooKeeper ensemble's invariants, and HBase's: a region has at most one server that can write to it, its
 * changes are totally ordered, nothing acknowledged is lost, and each increment counts once.
 */
export class HBaseInvariants implements Invariants {
  readonly #ensemble: ZabInvariants;
  /**
   * The servers that ZooKeeper has listed for each region so far. Clients use no other, even if it has opened the
   * region.
   */
  readonly #named = new Map<string, Set<string>>(REGIONS.map((region) => [region, new Set()]));

  constructor(world: World) {
    const members = world.setup.nodes.slice(0, 3);
    this.#ensemble = new ZabInvariants(world, members, ensembleOf, logOf);
  }

  afterInput(world: World, node: NodeId): void {
    this.#ensemble.afterInput(world, node);
    const znodes = servedBy(ensembleOf(world.node(node).replica));
    for (const [region, named] of this.#named) {
      named.add(String(znodes[`regions/${region}`]?.value));
      checkWriters(world, node, region, named);
    }
  }

  afterRecovery(world: World): void {
    if (isStopped(world)) return;
    checkNumbers(world);
    const held = contentOf(world);
    for (const { id, class: outcome, kind, key, value } of world.operations) {
      if (outcome !== 'ok' || kind !== 'write' || key === 'probe') continue;
      if (held.get(key) !== value) throw new Violation('no acknowledged write is lost', `${id} wrote ${key}`);
    }
    checkCounters(world, held);
  }
}

/**
 * The znodes of a serving ZooKeeper server. One in or just after an election has also applied uncommitted
 * transactions.
 */
function servedBy(server: ZabState | undefined): ZabState['tree']['znodes'] {
  if (server === undefined || server.role.kind === 'looking') return {};
  return server.role.phase === 'serve' ? server.tree.znodes : {};
}

/** True if uncoordinated administrators have stopped every region server. */
export function isStopped(world: World): boolean {
  return world.setup.nodes.every((node) => serverOf(world, node).phase === 'stopped');
}

/** A region is served by one server that can still write to its log, at most. */
function checkWriters(world: World, node: NodeId, region: string, named: ReadonlySet<string>): void {
  if (!isServedAt(world, node, region)) return;
  const serving = world.setup.nodes.filter((one) => isServedAt(world, one, region));
  if (serving.length === 1) return;
  const writers = serving.map((one) => serverOf(world, one)).filter((server) => canWrite(world, server));
  const known = writers.map(({ id }) => id).filter((id) => named.has(id));
  if (known.length > 1)
    throw new Violation('a region has one writer', `${region} is open at ${known.join(' and ')}`);
}

function isServedAt(world: World, node: NodeId, region: string): boolean {
  return world.node(node).up && isServed(serverOf(world, node).regions[region]);
}

/** A write needs every data node in the pipeline, so one sealed replica fences the server. */
function canWrite(world: World, { id, wal }: RegionServer): boolean {
  return wal.pipeline.every((node) => {
    const { up, durable, replica } = world.node(node);
    const { logs } = up ? (replica as HBaseState) : (durable as HBaseDurable);
    return logs[id]?.sealed !== true;
  });
}

function serverOf(world: World, node: NodeId): RegionServer {
  return (world.node(node).replica as HBaseState).server;
}

/**
 * No sequence number of a region is used twice. That would mean two servers at once, or one that lacked its
 * predecessor's acknowledged writes.
 */
function checkNumbers({ operations }: World): void {
  const given = new Map<string, string>();
  for (const { id, class: outcome, kind, key, result } of operations) {
    if (outcome !== 'ok' || kind !== 'write') continue;
    const change = `${regionOf(key)}, change ${String(result?.revision)}`;
    const other = given.get(change);
    if (other !== undefined)
      throw new Violation('each change has its own number', `${change}: ${other} and ${id}`);
    given.set(change, id);
  }
}

/** Each acknowledged increment counts once. An indeterminate one may count, but not twice. */
function checkCounters(world: World, held: ReadonlyMap<string, unknown>): void {
  const increments = world.operations.filter(({ kind }) => kind === 'increment');
  for (const key of new Set(increments.map((operation) => operation.key))) {
    const asked = increments.filter((operation) => operation.key === key);
    const least = asked.filter(({ class: outcome }) => outcome === 'ok').length;
    const most = asked.filter(({ class: outcome }) => outcome !== 'fail').length;
    const count = Number(held.get(key) ?? 0);
    if (count >= least && count <= most) continue;
    throw new Violation('increments count once', `${key} is ${count}, not ${least} to ${most}`);
  }
}

/** The rows on the servers that ZooKeeper lists for the regions. */
function contentOf(world: World): Map<string, unknown> {
  const ensemble = ensembleOf(world.node(world.setup.nodes[0] ?? '').replica);
  const held = new Map<string, unknown>();
  for (const name of REGIONS) {
    const server = ensemble?.tree.znodes[`regions/${name}`]?.value;
    const owner = world.setup.nodes.find((node) => serverOf(world, node).id === server);
    const region = owner === undefined ? undefined : serverOf(world, owner).regions[name];
    if (region?.open !== true)
      throw new Violation('every region is served', `${name} is ${String(server)}'s`);
    for (const [key, cell] of Object.entries(region.visible)) held.set(key, cell.value);
  }
  return held;
}

function ensembleOf(replica: object): ZabState | undefined {
  return ((replica as HBaseState).ensemble as ZabState | null) ?? undefined;
}

function logOf(world: World, node: NodeId): readonly Transaction[] {
  const machine = world.node(node);
  if (machine.up) return ensembleOf(machine.replica)?.log ?? [];
  return ((machine.durable as HBaseDurable | null)?.ensemble as ZabDurable | null)?.log ?? [];
}
