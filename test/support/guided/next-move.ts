import { itemsOf, valuesAt } from '../../../shared/analysis/narrative/data.ts';
import type { Narrative, Partition } from '../../../shared/analysis/narrative/model.ts';
import { sidesText } from '../../../shared/analysis/narrative/words.ts';
import { disjointGroups, type NamedGroup } from '../../../shared/analysis/sides.ts';
import type { Situation } from '../../../shared/analysis/situation.ts';
import type { Simulation } from '../../../shared/engine/api.ts';
import type { ClusterCommand, Side } from '../../../shared/sim/command.ts';
import { attemptsIn, distinctWrites, PATIENCE_MS, writeOffer, type Attempts } from './attempts.ts';
import { guidanceWords as words } from './words.ts';

/** What the teacher could do now. `hint` says why, or what to ask of the class instead. */
export type NextMove = { readonly hint: string } & (
  | { readonly kind: 'wait' | 'merge' }
  /** `again` cuts the network once more: the class has seen a partition through to its end. */
  | {
      readonly kind: 'cut' | 'write' | 'heal' | 'read' | 'restore' | 'again';
      readonly label: string;
      readonly commands: readonly ClusterCommand[];
    }
);

/** A press writes on so many sides at most. */
const WRITERS_MAX = 3;
/** Replicas get this long to catch up by themselves, and again after a read. Virtual milliseconds. */
const CATCH_UP_MS = 8000;

/** The step that takes a class from a healthy cluster through a partition to its outcome. Null if there is none. */
export function nextMove(
  narrative: Narrative,
  simulation: Simulation,
  situation: Situation,
): NextMove | null {
  const { partition } = narrative;
  if (partition?.until === null) return duringPartition(simulation, partition);
  const restoring = restoreCommands(simulation);
  if (restoring.length > 0) return { kind: 'restore', ...words.restore, commands: restoring };
  const catchingUp = partition?.convergedAt === null ? afterHeal(simulation, situation, partition) : null;
  if (catchingUp !== null) return catchingUp;
  if (situation.conflicts > 0 && hasSiblings(simulation, situation))
    return { kind: 'merge', hint: words.merge };
  const [first, ...others] = sidesToCut(simulation);
  if (first === undefined || others.length === 0) return null;
  const commands = others.map(
    (other) => ({ kind: 'cut', from: selectorOf(first), to: selectorOf(other), oneWay: false }) as const,
  );
  const label = words.cut.label(nameOf(first), sidesText(others.map((other) => ({ name: nameOf(other) }))));
  return partition === null || partition.key === null
    ? { kind: 'cut', label, hint: words.cut.hint, commands }
    : { kind: 'again', label, hint: words.cut.again, commands };
}

/** The groups, of which the suggested cut separates the first from the rest. Without groups, a minority and the rest. */
function sidesToCut({ world }: Simulation): NamedGroup[] {
  const groups = disjointGroups(world.groups, world.nodes);
  if (groups.length > 1 || world.nodes.length < 2) return groups;
  const size = Math.max(1, Math.floor((world.nodes.length - 1) / 2));
  return [world.nodes.slice(0, size), world.nodes.slice(size)].map((nodes) => ({ name: '', nodes }));
}

function nameOf({ name, nodes }: NamedGroup): string {
  return name === '' ? words.nodes(nodes) : name;
}

function selectorOf({ name, nodes }: NamedGroup): Side {
  return name === '' ? { nodes: [...nodes] } : { group: name };
}

function restoreCommands({ world }: Simulation): ClusterCommand[] {
  return world.nodes.flatMap((node): ClusterCommand[] => {
    const { up, paused } = world.node(node);
    if (!up) return [{ kind: 'restart', node }];
    return paused ? [{ kind: 'resume', node }] : [];
  });
}

function hasSiblings({ world }: Simulation, { conflictingKeys }: Situation): boolean {
  return world.nodes.some((node) => {
    const { data } = world.view(node);
    return conflictingKeys.some((key) => (data[key]?.values.length ?? 0) > 1);
  });
}

function duringPartition(simulation: Simulation, partition: Partition): NextMove {
  const isEarly = simulation.now - partition.from < PATIENCE_MS;
  if (isEarly && partition.sides.some(({ ability }) => ability === 'not yet'))
    return { kind: 'wait', hint: words.electing };
  const attempts = attemptsIn(simulation, partition).slice(0, WRITERS_MAX);
  const write = writeMove(simulation, partition, attempts);
  if (write !== null) return write;
  if (attempts.some(({ state }) => state === 'pending')) return { kind: 'wait', hint: words.pending };
  return { kind: 'heal', ...words.heal, commands: [{ kind: 'heal', between: null }] };
}

function writeMove(
  simulation: Simulation,
  { key, sides }: Partition,
  attempts: readonly Attempts[],
): NextMove | null {
  const offer = writeOffer(simulation, key);
  if (offer === undefined) return null;
  const written = attempts.flatMap(({ writes }) => writes.map(({ value }) => value));
  const untried = attempts.filter(({ state }) => state === 'untried');
  // Sides that have all written the same value have nothing to disagree about.
  const isUnanimous =
    attempts.length > 1 &&
    attempts.every(({ state }) => state === 'tried') &&
    offer.values.length > 1 &&
    new Set(written).size === 1 &&
    written[0] !== null;
  const writers = (isUnanimous ? attempts.slice(0, 1) : untried).map(({ side }) => side);
  if (writers.length === 0) return null;
  const held = sides.flatMap(({ nodes }) => itemsOf(valuesAt(simulation, key ?? offer.keys[0] ?? '', nodes)));
  const requests = distinctWrites(offer, key, [...held, ...written], writers.length);
  const commands = writers.flatMap(({ nodes }, i): ClusterCommand[] => {
    const [node, operation] = [nodes[0], requests[i]];
    return node === undefined || operation === undefined ? [] : [{ kind: 'operate', node, operation }];
  });
  const where = writers.length === 2 && sides.length === 2 ? words.write.both : sidesText(writers);
  return { kind: 'write', label: words.write.label(where), hint: words.write.hint(where), commands };
}

/** Null once waiting any longer would show nothing new. */
function afterHeal(simulation: Simulation, { late }: Situation, partition: Partition): NextMove | null {
  const { now, world } = simulation;
  const { key, sides } = partition;
  const until = partition.until ?? now;
  if (late !== null) return { kind: 'wait', hint: words.retransmitting(Math.ceil(late.retryIn / 1000)) };
  if (now - until < CATCH_UP_MS) return { kind: 'wait', hint: words.catchingUp };
  const read = world.operations.find(
    (one) => one.kind === 'read' && one.key === key && one.invoked >= until + CATCH_UP_MS,
  );
  if (read !== undefined)
    return now - read.invoked < CATCH_UP_MS ? { kind: 'wait', hint: words.catchingUp } : null;
  if (key === null) return null;
  const readers = sides.slice(0, WRITERS_MAX).flatMap(({ nodes }) => nodes.slice(0, 1));
  const commands = readers.map(
    (node) => ({ kind: 'operate', node, operation: { kind: 'read', key } }) as const,
  );
  return { kind: 'read', label: words.read.label(key), hint: words.read.hint, commands };
}
