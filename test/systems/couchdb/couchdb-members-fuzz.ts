import { canonical } from '#shared/base/json.ts';
import { keysOf } from '#shared/base/table.ts';
import { isMember, mapOf, membersOf } from '#shared/systems/couchdb/membership.ts';
import { shardOf } from '#shared/systems/couchdb/shards.ts';
import type { CouchKnobs, CouchState } from '#shared/systems/couchdb/types.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import type { World } from '#shared/sim/world.ts';
import { couchdb } from '#shared/systems/couchdb/couchdb.ts';
import { couchFuzz, CouchInvariants, noAnomalies, type Anomalies } from './couchdb-fuzz.ts';
import type { FaultKind } from '../../support/fuzz-faults.ts';
import { type FuzzSubject, type Invariants, Violation } from '../../support/fuzz.ts';

const heals = Array.from({ length: 3 }, (): FaultKind => 'heal');

/** How long an administrator needs to finish an interrupted change, and the shards to move. */
const FINISH_MS = 60_000;

/**
 * CouchDB with nodes added and removed by the documented procedure, concurrently and on any side of a partition.
 */
export function couchMembersFuzz(
  knobs: Partial<CouchKnobs> = {},
  anomalies: Anomalies = noAnomalies(),
  protocol: Protocol = couchdb.protocol,
): FuzzSubject {
  const subject = couchFuzz(knobs, anomalies, protocol);
  return {
    ...subject,
    sizes: [5, 6],
    spares: 2,
    // Heal more often, because a new copy is filled only while it is reachable.
    faults: [...subject.faults, ...heals, 'join', 'join', 'join', 'leave', 'leave'],
    // The administrator's timeout, plus the usual recovery time.
    recoveryFor: 700_000,
    invariants: (world) => new MembersInvariants(world, anomalies),
  };
}

class MembersInvariants implements Invariants {
  readonly #documents: CouchInvariants;

  constructor(world: World, anomalies: Anomalies) {
    this.#documents = new CouchInvariants(world, (key) => holdersOf(world, key), anomalies);
  }

  afterInput(world: World, node: NodeId): void {
    this.#documents.afterInput(world, node);
  }

  afterRecovery(world: World): void {
    if (isCluster(world)) {
      checkOneMap(world);
      this.#documents.afterRecovery(world);
    }
    finishChanges(world);
    if (isCluster(world)) checkPlacement(world);
    this.#documents.afterRecovery(world);
  }
}

/** The members that keep a key's shard or, among peers, all running servers. */
function holdersOf(world: World, key: string): NodeId[] {
  const running = runningIn(world);
  const [first = ''] = running;
  if (!isCluster(world)) return running;
  const state = stateAt(world, first);
  const copies = mapOf(state)?.[shardOf(key, state.knobs.q)] ?? [];
  return running.filter((node) => copies.includes(node));
}

/** All nodes agree on the members and the shard map, and hold only their own shards' documents. */
function checkOneMap(world: World): void {
  const running = runningIn(world);
  const known = running.map((node) => {
    const state = stateAt(world, node);
    return canonical([membersOf(state), mapOf(state)]);
  });
  if (new Set(known).size > 1) throw new Violation('one map', known.join(' '));
  for (const node of running) {
    const { documents } = stateAt(world, node).durable;
    const foreign = keysOf(documents).filter((key) => !holdersOf(world, key).includes(node));
    if (foreign.length > 0 && isWhole(world))
      throw new Violation('only copies', `${node} has ${foreign.join(' ')}`);
  }
}

/** No change is left half-done: every shard has its copies, and no node is in maintenance mode. */
function checkPlacement(world: World): void {
  checkOneMap(world);
  const running = runningIn(world);
  const { durable, knobs, ...state } = stateAt(world, running[0] ?? '');
  const members = membersOf({ ...state, durable, knobs });
  if (canonical(members) !== canonical(running))
    throw new Violation('members run', canonical([members, running]));
  for (const copies of mapOf({ ...state, durable, knobs }) ?? []) {
    if (copies.length !== Math.min(knobs.n, members.length) || copies.some((copy) => !members.includes(copy)))
      throw new Violation('every shard has its copies', canonical([copies, members]));
  }
  const inMaintenance = running.filter((node) => stateAt(world, node).durable.cluster?.maintenance === true);
  if (inMaintenance.length > 0) throw new Violation('all answer', inMaintenance.join(' '));
}

/** True if every copy in the shard map is on a running node. Otherwise documents may stay on their old nodes. */
function isWhole(world: World): boolean {
  const running = runningIn(world);
  return (mapOf(stateAt(world, running[0] ?? '')) ?? []).flat().every((node) => running.includes(node));
}

/** Finishes interrupted changes: joins the running nodes, and removes the stopped members. */
function finishChanges(world: World): void {
  const [via = ''] = runningIn(world);
  const ask = (kind: 'join' | 'leave', key: NodeId) => {
    world.apply({ kind: 'operate', node: via, operation: { kind, key } });
    world.advance(world.now + FINISH_MS);
  };
  for (const node of runningIn(world)) if (node !== via || isCluster(world)) ask('join', node);
  if (!isCluster(world)) return;
  for (const node of membersOf(stateAt(world, via))) if (!runningIn(world).includes(node)) ask('leave', node);
}

function runningIn(world: World): NodeId[] {
  return world.setup.nodes.filter((node) => isMember(stateAt(world, node)));
}

function isCluster(world: World): boolean {
  return (world.setup.knobs as CouchKnobs).mode === 'cluster';
}

function stateAt(world: World, node: NodeId): CouchState {
  return world.node(node).replica as CouchState;
}
