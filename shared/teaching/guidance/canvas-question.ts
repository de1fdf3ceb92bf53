import { assess } from '../../analysis/situation.ts';
import { latestPicture } from '../../canvas/picture.ts';
import { catchUpOf, lostStrokes, resultOf } from '../../canvas/results.ts';
import { hasError, isDelayed, promisedTwice } from '../../canvas/strokes.ts';
import { cellsWere } from '../../canvas/words.ts';
import type { Simulation } from '../../engine/api.ts';
import { TEXT_MAX, type Question } from '../question.ts';
import { twoSides } from './layout.ts';
import { rulesOf } from './rules.ts';
import type { Ruling } from './ruling.ts';
import { layoutWords } from './words.ts';

/** Stored votes depend on this order. No system can give the first answer: that is the theorem. */
const CHOICES = [
  'The second painter is told “taken” at once',
  'At least one of them waits or gets an error',
  'One stroke vanishes, after both were told “yours”',
  'Two versions remain, after both were told “yours”',
] as const;
const [UNAVAILABLE, LOST, CONFLICT] = [1, 2, 3];

/** The prediction before a round of the canvas. Null if the system has no rule to predict from. */
export function canvasQuestion(simulation: Simulation, picture: number): Question | null {
  const rules = rulesOf(simulation.plan);
  if (rules === null) return null;
  const sides = twoSides(simulation, assess(simulation));
  const sizes =
    sides && layoutWords.sizes(sides[0].name, sides[0].nodes.length, sides[1].name, sides[1].nodes.length);
  const ask = 'During the cut, both sides paint the same cell. What happens?';
  const text = [rules.write, rules.dependsOn === 'majority' ? sizes : rules.heal, ask]
    .filter(Boolean)
    .join(' ');
  return {
    text: text.length > TEXT_MAX ? `${rules.write} ${ask}` : text,
    choices: CHOICES.map((choice) => ({ text: choice })),
    topic: { kind: 'canvas', picture },
  };
}

/** `first`: the picture that was blank when the question was asked. Null until a round since then has played out. */
export function decideCanvas(simulation: Simulation, first: number): Omit<Ruling, 'at'> | null {
  const { world, plan, now } = simulation;
  const picture = latestPicture(world.operations);
  if (picture === null || picture.number < first) return null;
  if (catchUpOf(simulation, assess(simulation), picture).state === 'running') return null;
  const result = resultOf(simulation, picture);
  const { strokes, conflicts } = result;
  if (strokes.every(({ operation }) => operation.invoked > (world.wholeSince ?? 0))) return null;
  const rules = rulesOf(plan);
  const twice = promisedTwice(strokes).size;
  const promises = `${cellsWere(twice)} promised twice. ${rules?.heal ?? ''}`.trim();
  if (twice > 0 && conflicts.length > 0)
    return { right: CONFLICT, why: `${promises} Neither had seen the other.` };
  if (twice > 0 && lostStrokes(result).length > 0) return { right: LOST, why: promises };
  if (twice > 0)
    return { right: null, why: 'The copies have not settled who keeps the cells that were promised twice.' };
  if (strokes.some((stroke) => hasError(stroke) || isDelayed(stroke, now)))
    return {
      right: UNAVAILABLE,
      why: `${rules?.write ?? ''} The cut kept some strokes from getting that far.`,
    };
  return { right: null, why: 'No cell was painted on both sides of the cut.' };
}
