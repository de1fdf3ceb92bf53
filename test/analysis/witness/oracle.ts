import { ownerOf, rangeAt } from '#shared/systems/redis-cluster/owners.ts';
import { slotOf } from '#shared/systems/redis-cluster/slots.ts';

/* The definitions of shared/analysis/fates/README.md, applied literally and slowly to the data of the traced engine. */

const WORST_FIRST = ['lost', 'conflicting', 'unknown', 'replaced', 'kept'];
const WHOLE = ['write', 'delete', 'cas', 'reserve', 'lock', 'unlock'];
const OPPOSITE = { add: 'remove', remove: 'add' };

const isNotApplied = (write) => write.class === 'fail' || write.result?.applied === false;
const isConfirmed = (write) => write.class === 'ok' && !isNotApplied(write);

/** Each member's changes of a key, and whether it should have that key. */
function copiesOf({ header, world }, trace, key) {
  const store = key.includes('/') && header.stores?.[key.split('/')[0]] ? key.split('/')[0] : '';
  const system = header.stores?.[store]?.system ?? header.system;
  const part = (whole) => (header.stores && whole ? whole[store] : whole);
  return world.nodes.flatMap((id) => {
    const node = world.node(id);
    const [memory, disk] = [part(node.replica), part(node.durable)];
    if (system === 'primary-replica') {
      const data = node.up ? memory.durable.data : disk?.data;
      return [{ changes: trace.historyOf(data ?? {}, key), isReplica: true }];
    }
    if (system === 'mongodb') {
      if (['arbiter', 'removed', 'outside'].includes(memory.role)) return [];
      return [
        { changes: trace.oplogHistory((node.up ? memory.log : disk?.log) ?? [], key), isReplica: true },
      ];
    }
    const { durable } = memory;
    const changes = trace.historyOf((node.up ? memory.data : disk?.snapshot) ?? {}, key);
    const isReplica = ownerOf(durable, rangeAt(durable, slotOf(key))) === (durable.members[id].master ?? id);
    return durable.isMember && (isReplica || changes.length > 0) ? [{ changes, isReplica }] : [];
  });
}

function historiesOf(simulation, trace, key) {
  const byId = new Map(simulation.world.operations.map((operation) => [operation.id, operation]));
  const writeOf = ({ writer }) => byId.get(writer.split('/')[0]);
  const noOps = trace.noOps().filter((noOp) => noOp.key === key);
  return copiesOf(simulation, trace, key).map(({ changes, isReplica }) => {
    const writes = [undefined, ...changes].flatMap((change, i) => {
      const next = changes[i] && writeOf(changes[i]);
      const isTooLate = (write) => next && isConfirmed(next) && next.returned < write.invoked;
      const following = noOps.filter(({ found }) => found === change).map(writeOf);
      return [...(change ? [writeOf(change)] : []), ...following.filter((write) => !isTooLate(write))];
    });
    return { writes, isReplica };
  });
}

function fateIn(histories, write) {
  const own = histories.filter(({ writes }) => writes.includes(write));
  const others = histories.filter((history) => !own.includes(history));
  if (!isConfirmed(write) && (own.length === 0 || others.some(({ isReplica }) => isReplica)))
    return 'unknown';
  if (own.length === 0) return 'lost';
  const undoes = (later) =>
    WHOLE.includes(later.kind) || (later.kind === OPPOSITE[write.kind] && later.value === write.value);
  const undoers = own.map(({ writes }) => writes.slice(writes.lastIndexOf(write) + 1).filter(undoes));
  if (undoers.every((some) => some.length > 0) || undoers.flat().some(isConfirmed)) return 'replaced';
  const isRival = (last) => last && isConfirmed(last) && !own.some(({ writes }) => writes.includes(last));
  return WHOLE.includes(write.kind) && others.some(({ writes }) => isRival(writes.at(-1)))
    ? 'conflicting'
    : 'kept';
}

/** The fate of each write, by ID. */
export function trueFates(simulation, trace) {
  const known = new Map();
  const historiesAt = (key) => known.get(key) ?? known.set(key, historiesOf(simulation, trace, key)).get(key);
  const writes = simulation.world.operations.filter(
    ({ kind }) => !['read', 'watch', 'join', 'leave', 'reshard'].includes(kind),
  );
  return Object.fromEntries(
    writes.map((write) => {
      if (isNotApplied(write)) return [write.id, 'not-applied'];
      const fates = [write.key, write.to ?? write.key].map((key) => fateIn(historiesAt(key), write));
      return [write.id, WORST_FIRST.find((fate) => fates.includes(fate))];
    }),
  );
}
