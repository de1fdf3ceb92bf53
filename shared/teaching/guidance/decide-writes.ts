import { hubsIn } from '#shared/analysis/hubs.ts';
import { isConfirmed } from '#shared/analysis/narrative/data.ts';
import { abilityOf, type NamedGroup } from '#shared/analysis/sides.ts';
import { assess } from '#shared/analysis/situation.ts';
import { isRunning } from '#shared/analysis/network/sides.ts';
import { keysOf } from '#shared/base/table.ts';
import { isWrite } from '#shared/sim/operation.ts';
import type { Phrase } from '../questions/phrase.ts';
import { mayChangeFaults } from '../rehearsal/replay-to.ts';
import { attemptsOf, type Attempts } from './attempts.ts';
import { areSeparated, countOn, describeLayout, votersOf } from './layout.ts';
import { rulesOf } from './rules.ts';
import { STEP_MS, type PartitionReplay, type Ruling, type Undecided } from './ruling.ts';
import { phrase } from './wording.ts';

type BothAttempts = readonly [Attempts, Attempts];

/** Which sides confirm writes. It is decided as soon as both have tried, and at the latest when the partition changes. */
export function decideWrites(replay: PartitionReplay, key: string | undefined): Ruling | Undecided {
  const { simulation, entries, now } = replay;
  const explain = explainer(replay, key ?? '');
  const rule = (attempts: BothAttempts): Ruling => ({
    ...judge(replay, attempts, explain),
    at: simulation.now,
  });
  let next = simulation.now + STEP_MS;
  for (const entry of [...entries, null]) {
    for (; next < (entry?.at ?? now); next += STEP_MS) {
      simulation.advance(next);
      const attempts = attemptsNow(replay, key);
      if (attempts.every(({ state }) => state === 'tried')) return rule(attempts);
    }
    simulation.advance(entry?.at ?? now);
    if (entry === null) break;
    const before = mayChangeFaults(entry) ? attemptsNow(replay, key) : null;
    simulation.apply(entry);
    if (before !== null && !isUnchanged(replay)) return rule(before);
  }
  return { awaits: attemptsNow(replay, key).some(({ state }) => state === 'untried') ? 'write' : 'time' };
}

function isUnchanged({ simulation: { world }, sides }: PartitionReplay): boolean {
  const isSplit = ({ nodes }: NamedGroup): boolean =>
    nodes.some((from) => nodes.some((to) => from !== to && world.isCut(from, to)));
  return areSeparated(world, sides) && !sides.some(isSplit);
}

function attemptsNow(replay: PartitionReplay, key: string | undefined): BothAttempts {
  const { simulation, sides, from, earlierOperations } = replay;
  const writes = simulation.world.operations
    .slice(earlierOperations)
    .filter((operation) => isWrite(operation) && (key === undefined || operation.key === key));
  const reports = writes.length === 0 ? [] : assess(simulation).sides;
  const attemptsOn = (side: NamedGroup): Attempts => {
    const report = reports.find(({ nodes }) => countOn(side, nodes) > 0);
    const expected = report === undefined ? 'cannot' : abilityOf(report);
    return attemptsOf({ ...side, expected }, writes, from, simulation.now);
  };
  return [attemptsOn(sides[0]), attemptsOn(sides[1])];
}

type Explain = (confirming: readonly string[]) => Phrase[];

function judge(replay: PartitionReplay, attempts: BothAttempts, explain: Explain): Omit<Ruling, 'at'> {
  const idle = attempts.filter(({ writes }) => writes.length === 0).map(({ side }) => side.name);
  if (idle.length > 0)
    return { right: null, why: [{ ...phrase('unmarked.nobodyWrote'), alternatives: idle }] };
  const [objection] = attempts.flatMap((one) => objectionTo(replay, one) ?? []);
  if (objection !== undefined) return { right: null, why: [objection] };
  const confirming = attempts.filter(({ writes }) => writes.some(isConfirmed));
  const [only] = confirming;
  // The choices are: only the first side, only the second, both, none.
  const right = only === undefined ? 3 : confirming.length === 2 ? 2 : attempts.indexOf(only);
  return { right, why: explain(confirming.map(({ side }) => side.name)) };
}

/** Why the question's rule and sizes could not have foretold a side's result; null if they could. */
function objectionTo({ simulation }: PartitionReplay, { side, writes, state }: Attempts): Phrase | null {
  const confirmed = writes.filter(isConfirmed);
  const counted = confirmed.length > 0 ? confirmed : writes;
  if (counted.every(({ options }) => keysOf(options ?? {}).length > 0))
    return phrase('unmarked.ownOptions', { side: side.name });
  if (confirmed.length > 0) return null;
  if (!side.nodes.every((node) => isRunning(simulation.world, node)))
    return phrase('unmarked.nodesDown', { side: side.name });
  if (side.expected === 'cannot' || (side.expected === 'partly' && state === 'tried')) return null;
  return phrase(side.expected === 'not yet' ? 'unmarked.electing' : 'unmarked.unconfirmed', {
    side: side.name,
  });
}

/** Reads the layout now, because a failover may change it before the question is decided. */
function explainer({ simulation, sides }: PartitionReplay, key: string): Explain {
  const rules = rulesOf(simulation.plan);
  if (rules === null) return (confirming) => [confirmedOn(confirming)];
  const layout = describeLayout(simulation, rules, sides, key);
  const voters = rules.dependsOn === 'majority' ? votersOf(simulation) : [];
  const majority = sides.find((side) => 2 * countOn(side, voters) > voters.length);
  const minority = sides[0] === majority ? sides[1] : sides[0];
  const allVote =
    hubsIn(simulation) === null ? String(voters.length === simulation.world.nodes.length) : 'hubs';
  const electorate = { all: voters.length, allVote };
  return (confirming) => {
    if (majority !== undefined && confirming.length === 1 && confirming[0] === majority.name)
      return [
        phrase('why.majority', {
          ...electorate,
          side: majority.name,
          count: countOn(majority, voters),
          rest: minority.name,
          others: countOn(minority, voters),
        }),
      ];
    if (voters.length > 0 && majority === undefined && confirming.length === 0)
      return [phrase('why.noMajority', electorate)];
    if (rules.dependsOn === 'nothing' && confirming.length === 2)
      return [...rules.write, phrase('why.independent')];
    return [...rules.write, ...layout, confirmedOn(confirming)];
  };
}

function confirmedOn([side, second]: readonly string[]): Phrase {
  if (side === undefined) return phrase('why.confirmedOnNeither');
  return second === undefined ? phrase('why.confirmedOnOne', { side }) : phrase('why.confirmedOnBoth');
}
