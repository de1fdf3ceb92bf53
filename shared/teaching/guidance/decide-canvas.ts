import { sideName } from '#shared/analysis/sides.ts';
import { assess } from '#shared/analysis/situation.ts';
import { latestPicture } from '#shared/boards/canvas/picture.ts';
import {
  OUTCOMES,
  type PredictedOutcome,
  type Premise,
  type Reason,
} from '#shared/boards/canvas/prediction.ts';
import { catchUpOf, resultOf, type JudgedStroke, type PictureResult } from '#shared/boards/canvas/results.ts';
import { areOnOneSide, hasGroup, sidesBetweenGroups, type GroupSide } from '#shared/boards/canvas/sides.ts';
import { hasError, isDelayed, promisedTwice } from '#shared/boards/canvas/strokes.ts';
import { groupBy } from '#shared/base/group-by.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { ClusterGrade } from '../questions/asked-question.ts';
import type { CanvasTopic } from '../questions/question.ts';
import { reasonText } from './canvas-prediction/reason-text.ts';
import { premiseOf } from './canvas-question.ts';
import { countOn, votersOf } from './layout.ts';
import { impliedOutcome } from './stroke-rule/rule-statements.ts';

type Strokes = readonly JudgedStroke[];

/** What a round showed. `outcome` is null if none of the choices describes it. */
type Observation = { readonly outcome: PredictedOutcome | null; readonly reason: Reason };

const MINORITY_REASONS: Partial<
  Record<Premise['rule']['needs']['kind'], Extract<Reason, { side: string }>['kind']>
> = { majority: 'no-majority', voters: 'no-voting-majority', members: 'no-member-majority' };

/**
 * Grades a prediction by the first round since it was asked; null until one has played out. An answer is marked only if
 * the run gave it and the stated rule implied it, so that nobody loses a mark for reasoning correctly.
 */
export function decideCanvas(simulation: Simulation, topic: CanvasTopic): ClusterGrade | null {
  const { world } = simulation;
  const picture = latestPicture(world.operations);
  const own = premiseOf(simulation);
  if (own === null || picture === null || picture.number < topic.picture) return null;
  if (catchUpOf(simulation, assess(simulation), picture).state === 'running') return null;
  const result = resultOf(simulation, picture);
  if (result.strokes.every(({ operation }) => operation.invoked > (world.wholeSince ?? 0))) return null;

  const stated = topic.premise ?? own;
  const implied = impliedOutcome(stated);
  const { outcome, reason } = isAnotherRule(stated, own)
    ? { outcome: null, reason: { kind: 'other-rule' } as const }
    : observe(simulation, result, stated);
  const right = outcome !== null && outcome === implied ? OUTCOMES.indexOf(outcome) : null;
  return { right, by: null, why: reasonText(reason), reason };
}

/** Two systems can run side by side, and the question states the rule of the first. */
function isAnotherRule(stated: Premise, own: Premise): boolean {
  return impliedOutcome(stated) !== impliedOutcome({ ...own, sides: stated.sides });
}

function observe(
  simulation: Simulation,
  { strokes, conflicts }: PictureResult,
  premise: Premise,
): Observation {
  const expectsWaiting = impliedOutcome(premise) === 'unavailable';
  const twice = promisedTwice(strokes);
  const promises = strokes.filter(({ answer, cell }) => answer === 'yours' && twice.has(cell));
  const contested = [...groupBy(promises, ({ cell }) => cell).values()];
  const heldUp = strokes.filter((stroke) => hasError(stroke) || isDelayed(stroke, simulation.now));
  const count = heldUp.length;
  const sides = sidesBetweenGroups(simulation, strokes);
  // Without a conditional write, strokes can also cross within one side, or after they have waited for the heal.
  const isIncidental = (rivals: Strokes): boolean =>
    expectsWaiting &&
    count > 0 &&
    (areOnOneSide(
      rivals.map(({ group }) => group),
      sides,
    ) ||
      rivals.some((rival) => heldUp.includes(rival)));
  if (!contested.every(isIncidental)) return afterDoublePromises(contested, conflicts);
  if (count === 0) return { outcome: null, reason: { kind: 'untested' } };
  const outcome = 'unavailable';
  if (!expectsWaiting) return { outcome, reason: { kind: 'held-up', count } };
  if (premise.rule.needs.kind === 'impossible') return { outcome, reason: { kind: 'refused', count } };
  return {
    outcome,
    reason: minorityReason(simulation, sides, strokes, heldUp, premise) ?? { kind: 'unreachable', count },
  };
}

/** `contested`: for each cell, the strokes that were told “yours”. */
function afterDoublePromises(
  contested: readonly Strokes[],
  conflicts: PictureResult['conflicts'],
): Observation {
  // Copies that merely differ have not kept both strokes: each has seen only one.
  const withSiblings = new Set(conflicts.map(({ cell }) => cell));
  const keptBoth = contested.filter((rivals) => rivals.some(({ cell }) => withSiblings.has(cell)));
  if (keptBoth.length > 0)
    return { outcome: 'conflict', reason: { kind: 'both-kept', count: keptBoth.length } };
  const settled = contested.filter((rivals) => rivals.some(({ fate }) => fate === 'lost'));
  const count = settled.length;
  if (count === 0) return { outcome: null, reason: { kind: 'unsettled', count: contested.length } };
  // A clock that runs ahead, or a failover, can let the earlier stroke win.
  const hasLaterWon = settled.every((rivals) => rivals.at(-1)?.fate === 'kept');
  return { outcome: 'lost', reason: { kind: hasLaterWon ? 'later-won' : 'one-kept', count } };
}

/** Null unless the cut ran between the groups, and held up a side that lacks a majority. */
function minorityReason(
  simulation: Simulation,
  sides: readonly GroupSide[] | null,
  strokes: Strokes,
  heldUp: Strokes,
  { rule }: Premise,
): Reason | null {
  const kind = MINORITY_REASONS[rule.needs.kind];
  if (kind === undefined || sides === null) return null;
  const allVoters = votersOf(simulation);
  const votersOn = (side: GroupSide): number =>
    side.reduce((sum, group) => sum + countOn(group, allVoters), 0);
  const minorities = sides.filter((side) => 2 * votersOn(side) <= allVoters.length);
  const [side] = heldUp.flatMap(({ group }) => minorities.filter((minority) => hasGroup(minority, group)));
  if (side === undefined) return null;
  const count = heldUp.filter(({ group }) => hasGroup(side, group)).length;
  const others = strokes.filter(({ group }) => !hasGroup(side, group));
  // An election holds up a few strokes on the other side too. If it held up all, the minority is not the whole story.
  if (others.length > 0 && others.length === heldUp.length - count) return null;
  const name = sideName({ nodes: side.flatMap(({ nodes }) => nodes) }, side, []);
  return { kind, side: name, voters: votersOn(side), of: allVoters.length, count };
}
