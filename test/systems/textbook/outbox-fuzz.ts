import type { OutboxState } from '#shared/systems/textbook/outbox/replica.ts';
import { valueOf } from '#shared/systems/common/store.ts';
import type { NodeId, OperationRequest, StoredValue } from '#shared/sim/operation.ts';
import type { World } from '#shared/sim/world.ts';
import { outbox } from '#shared/systems/textbook/outbox/outbox.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { COMMON_FAULTS } from '../../support/fuzz-faults.ts';
import { Violation, type FuzzSubject } from '../../support/fuzz.ts';

/** Increments and adds on all sides, under every fault that keeps disks. */
export function outboxFuzz(knobs: object = {}): FuzzSubject {
  return {
    protocol: outbox.protocol,
    driver: outbox.driver,
    knobs: resolveKnobs(outbox, knobs, 3),
    sizes: [2, 3, 4],
    faults: COMMON_FAULTS,
    faultsFor: 12_000,
    recoveryFor: 5000,
    answersWithin: 1000,
    operation: randomOperation,
    probe: () => ({ kind: 'read', key: 'likes' }),
    invariants: () => ({ afterRecovery: checkEffects }),
  };
}

function randomOperation(random: number, count: number): OperationRequest {
  if ((random >>> 4) % 3 === 0) return { kind: 'add', key: 'orders', value: `order ${count}` };
  return { kind: 'increment', key: 'likes' };
}

/** Every event took effect exactly once at every node. One whose node crashed did so at all nodes or none. */
function checkEffects(world: World): void {
  const { operations, setup } = world;
  const likes = operations.filter(({ kind }) => kind === 'increment');
  const least = likes.filter(({ class: outcome }) => outcome === 'ok').length;
  const most = likes.filter(({ class: outcome }) => outcome !== 'fail').length;
  const counts = setup.nodes.map((node) => Number(heldAt(world, node, 'likes') ?? 0));
  for (const count of counts) {
    if (count < least) throw new Violation('no event is lost', `${count} of ${least} likes`);
    if (count > most) throw new Violation('an event counts once', `${count} instead of ${most} likes`);
  }
  const orders = setup.nodes.map((node) => {
    return JSON.stringify([heldAt(world, node, 'orders')].flat().map(String).sort());
  });
  if (new Set([...counts, ...orders]).size > 2) throw new Violation('convergence', orders.join(' and '));
}

function heldAt(world: World, node: NodeId, key: string): StoredValue {
  return valueOf((world.node(node).replica as OutboxState).disk.data[key]);
}
