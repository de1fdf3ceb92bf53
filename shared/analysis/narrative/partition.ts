import { outcomeOf } from '../../describe/outcome.ts';
import type { FailureCause } from '../../describe/failure.ts';
import { listText } from '../../describe/lists.ts';
import type { Simulation } from '../../engine/api.ts';
import type { OperationRecord, Stored } from '../../sim/operation.ts';
import { abilityOf, disjointGroups, inOrder, sideName, type SituationView } from '../sides.ts';
import { isCollection, isConfirmed, isSame, itemsOf, valuesAt, writesIn } from './data.ts';
import type { Line, Partition, PartitionSide } from './model.ts';
import { abilityText, heldText, LISTED_MAX, quotedRequest, sidesText, someOf } from './words.ts';

/** Answers of the application, which say nothing about availability. */
const ANSWERS: readonly FailureCause[] = ['taken', 'sold-out', 'insufficient-funds', 'conflict', 'locked'];

/** A write that has waited this long is worth telling of. Virtual milliseconds. */
const STALLED_MS = 3000;

type Side = Omit<PartitionSide, 'values'>;
type Said = Omit<Line, 'at'>;

/** A partition that began at `from` and still lasts, and the sentence about it. */
export function describePartition(
  simulation: Simulation,
  situation: SituationView,
  from: number,
): Said & { readonly partition: Partition } {
  const named = namedSides(simulation, situation);
  const writes = writesIn(simulation, from, null);
  const confirmed = writes.filter(isConfirmed);
  const contested = contestedKeys(simulation, named, confirmed);
  const refused = writes.findLast(
    (write) => isUnserved(write, simulation.now) && !canWrite(sideOf(write, named)),
  );
  const key = contested[0] ?? refused?.key ?? writes.at(-1)?.key ?? null;
  const sides = named.map((side) => ({
    ...side,
    values: key === null ? [] : valuesAt(simulation, key, side.nodes),
  }));
  const partition = { from, until: null, sides, key, convergedAt: null };
  if (contested.length > 0)
    return { partition, phase: 'diverged', text: divergedText(sides, contested, confirmed) };
  if (refused !== undefined)
    return { partition, phase: 'refused', text: refusedText(sides, refused, confirmed) };
  return { partition, phase: 'cut', text: cutText(simulation, sides, situation.isSplit) };
}

export function namedSides({ world }: Simulation, situation: SituationView): Side[] {
  const groups = disjointGroups(world.groups, world.nodes);
  return inOrder(situation.sides, groups).map((side) => ({
    name: sideName(side, groups, situation.sides),
    nodes: side.nodes,
    ability: abilityOf(side),
    lacksQuorum: side.state === 'no-quorum',
  }));
}

function sideOf<T extends Side>({ node }: OperationRecord, sides: readonly T[]): T | undefined {
  return sides.find(({ nodes }) => nodes.includes(node));
}

/** A node that is down is on no side, and its failures are not the partition's doing. Nor are those during an election. */
function canWrite(side: Side | undefined): boolean {
  return side === undefined || side.ability === 'can' || side.ability === 'not yet';
}

function isUnserved(write: OperationRecord, now: number): boolean {
  const outcome = outcomeOf(write, now);
  if (outcome.kind === 'pending') return outcome.waitedMs >= STALLED_MS;
  return (outcome.kind === 'failed' || outcome.kind === 'unknown') && !ANSWERS.includes(outcome.cause);
}

function writersOf<T extends Side>(
  key: string,
  sides: readonly T[],
  confirmed: readonly OperationRecord[],
): T[] {
  const nodes = new Set(confirmed.filter((write) => write.key === key).map(({ node }) => node));
  return sides.filter((side) => side.nodes.some((node) => nodes.has(node)));
}

/** Keys that several sides have written and now hold different values of, in the order of their first writes. */
function contestedKeys(
  simulation: Simulation,
  sides: readonly Side[],
  confirmed: readonly OperationRecord[],
): string[] {
  return [...new Set(confirmed.map(({ key }) => key))].filter((key) => {
    const writers = writersOf(key, sides, confirmed);
    if (writers.length < 2) return false;
    const [first = [], ...others] = writers.map(({ nodes }) => valuesAt(simulation, key, nodes));
    return others.some((values) => !isSame(values, first));
  });
}

function divergedText(
  sides: readonly PartitionSide[],
  keys: readonly string[],
  confirmed: readonly OperationRecord[],
): string {
  const [key = ''] = keys;
  if (confirmed.every(({ kind }) => kind === 'reserve')) {
    const where = sides.length === 2 ? 'both sides' : 'more than one side';
    return `Split brain: ${someOf(keys)} ${keys.length === 1 ? 'has' : 'have'} been sold on ${where}.`;
  }
  const writers = writersOf(key, sides, confirmed);
  if (writers.length > LISTED_MAX)
    return `Split brain: ${writers.length} sides have each confirmed a write, and they disagree about ${key}.`;
  const held = listText(writers.map(({ name, values }) => `${heldText(values)} on ${name}`));
  return `Split brain: ${key} holds ${held}, and each side has confirmed a write.`;
}

function refusedText(
  sides: readonly Side[],
  refused: OperationRecord,
  confirmed: readonly OperationRecord[],
): string {
  const side = sideOf(refused, sides);
  const where = `${side?.lacksQuorum === true ? 'Without a quorum on' : 'On'} ${side?.name ?? refused.node}`;
  const failure = refused.class === 'fail' ? 'failed' : 'got no confirmation';
  const ended = refused.returned === null ? 'is still waiting for an answer' : failure;
  const served = confirmed.findLast((write) => (sideOf(write, sides) ?? side) !== side);
  const other = served && `, while ${sideOf(served, sides)?.name} confirmed ${quotedRequest(served)}`;
  return `${where}, ${quotedRequest(refused)} ${ended}${other ?? ''}.`;
}

function cutText({ plan }: Simulation, sides: readonly Side[], isSplit: boolean): string {
  if (sides.length < 2)
    return 'Some links are cut, but the running nodes are still connected through the others.';
  // Nobody knows what a student's program can do.
  if (plan.system.isExternal) return `The network is partitioned into ${sidesText(sides)}.`;
  const clauses = [...new Set(sides.map(abilityText))].map((ability) => {
    const alike = sides.filter((side) => abilityText(side) === ability);
    const isRival = isSplit && alike.length > 1 && alike[0]?.ability === 'can';
    return `${sidesText(alike)} ${ability}${isRival ? ' independently' : ''}`;
  });
  return `The network is partitioned: ${clauses.join(clauses.length === 2 ? ', and ' : '; ')}.`;
}

/**
 * What a side confirmed and still held when the partition healed, and `kept` lacks: items of a set or list, or the
 * side's whole value. Whatever somebody has removed or may have overwritten since does not count.
 */
export function goneSince(simulation: Simulation, partition: Partition, kept: readonly Stored[]): Stored[] {
  const { from, until, sides, key } = partition;
  const writes = writesIn(simulation, from, null).filter((write) => write.key === key);
  const isDuring = ({ invoked }: OperationRecord): boolean => invoked < (until ?? Infinity);
  const survives = sides.some(({ values }) => isSame(values, kept));
  const isOverwritten = writes.some((write) => !isDuring(write) && write.class !== 'fail');
  if (isOverwritten && !survives && !kept.some(isCollection)) return [];
  const left = itemsOf(kept);
  const gone = writes.filter((write) => {
    const held = itemsOf(sideOf(write, sides)?.values ?? []);
    const isRemoved = writes.some(
      ({ kind, value, class: outcome }) =>
        outcome !== 'fail' && (kind === 'delete' || (kind === 'remove' && value === write.value)),
    );
    const wasConfirmed = isConfirmed(write) && (write.returned ?? 0) <= (until ?? Infinity);
    return wasConfirmed && held.includes(write.value) && !isRemoved;
  });
  return itemsOf(gone.map(({ value }) => value)).filter((value) => !left.includes(value));
}
