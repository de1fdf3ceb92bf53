import type { Verdict } from '../analysis/narrative/model.ts';
import { namedSides } from '../analysis/narrative/partition.ts';
import { sidesText } from '../analysis/narrative/words.ts';
import { withStranded } from '../analysis/sides.ts';
import type { Situation } from '../analysis/situation.ts';
import type { Simulation } from '../engine/api.ts';
import {
  catchUpOf,
  hasCut,
  isRepeatConflict,
  lostStrokes,
  resultOf,
  type CatchUp,
  type PictureResult,
} from './results.ts';
import { isMerging, isRevealed, type CanvasRound } from './round.ts';
import { hasError, isDelayed, promisedTwice, strokesIn, type Stroke } from './strokes.ts';
import {
  cellCount,
  cellsAre,
  cellsHave,
  cellsWere,
  promiseCount,
  RULE,
  strokeCount,
  strokesWere,
  twoOrMore,
} from './words.ts';

/** A plain sentence, then the standard term if there is one, then the reason. */
export type CanvasHeadline = Verdict & { readonly term?: string; readonly detail: string };

/** What the wall and the guide say about a round. Until the reveal, it does not say whose strokes are kept. */
export function canvasHeadline(
  { phase, picture }: Pick<CanvasRound, 'phase' | 'picture'>,
  simulation: Simulation,
  situation: Situation,
): CanvasHeadline {
  const strokes = strokesIn(simulation.world.operations, picture);
  if (hasCut(simulation.world)) {
    if (!isRevealed(phase)) return duringPartition(strokes, simulation, situation);
    const detail = isMerging(phase)
      ? 'Each side merges on its own, so their choices can conflict.'
      : 'Painting is over for this picture.';
    return { text: 'The network is cut again.', tone: 'info', term: 'PARTITION', detail };
  }
  if (phase === 'catch-up') return afterHeal(catchUpOf(simulation, situation, picture));
  if (isMerging(phase)) return duringMerge(resultOf(simulation, picture));
  if (isRevealed(phase)) return verdict(resultOf(simulation, picture), simulation.now);
  if (phase === 'warm-up') return duringWarmUp(strokes, situation);
  return {
    text:
      phase === 'lobby' ? 'The class will paint one picture.' : 'A blank picture. Next, the network is cut.',
    tone: 'info',
    detail: RULE,
  };
}

function duringWarmUp(strokes: readonly Stroke[], { headline, text }: Situation): CanvasHeadline {
  if (headline === 'no-quorum' || headline === 'down')
    return { text: 'Nobody can paint.', tone: 'fail', detail: text };
  const twice = promisedTwice(strokes).size;
  const detail =
    twice === 0
      ? 'Every phone is a node with a copy of this picture.'
      : `${cellsWere(twice)} promised twice without a partition, because two strokes crossed.`;
  return { text: RULE, tone: twice === 0 ? 'ok' : 'info', term: 'WARM-UP', detail };
}

function duringPartition(
  strokes: readonly Stroke[],
  simulation: Simulation,
  situation: Situation,
): CanvasHeadline {
  const sides = namedSides(simulation, withStranded(situation, simulation));
  const twice = promisedTwice(strokes);
  const ownersOn = sides.map(({ nodes }) => {
    const members = new Set(nodes);
    return new Set(
      strokes.flatMap(({ answer, operation, cell }) =>
        answer === 'yours' && members.has(operation.node) ? cell : [],
      ),
    );
  });
  const rivals = [...twice].map((cell) => ownersOn.filter((cells) => cells.has(cell)).length);
  if (rivals.some((count) => count > 1))
    return {
      text: `${cellsAre(twice.size)} promised to ${twoOrMore(rivals)} people.`,
      tone: 'fail',
      term: 'SPLIT BRAIN',
      detail: 'Each side says “yours” without hearing from the other.',
    };
  const blocked = sides.filter(({ ability }) => ability === 'cannot');
  const able = sides.filter(({ ability }) => ability === 'can');
  // Saying it any sooner would keep that side from trying.
  const hasTried = strokes.some((stroke) => hasError(stroke) || isDelayed(stroke, simulation.now));
  if (blocked.length === 0 || !hasTried) {
    const detail =
      sides.length > 1
        ? 'Messages stop at the cut.'
        : 'Some links are cut, but others still connect the nodes.';
    return { text: 'The network is cut. Paint!', tone: 'info', term: 'PARTITION', detail };
  }
  const names = sidesText(blocked);
  const some =
    able.length === 0 ? `${names} cannot paint.` : `${sidesText(able)} can paint. ${names} cannot.`;
  const text = blocked.length === sides.length ? 'Nobody can paint.' : some;
  return blocked.every(({ lacksQuorum }) => lacksQuorum)
    ? {
        text,
        tone: 'fail',
        term: 'NO QUORUM',
        detail: `${names} cannot reach enough nodes to be sure that a cell is free.`,
      }
    : {
        text,
        tone: 'fail',
        term: 'UNAVAILABLE',
        detail: `${names} cannot reach the nodes that decide who gets a cell.`,
      };
}

function afterHeal({ state, differing, waiting }: CatchUp): CanvasHeadline {
  if (state === 'done')
    return {
      text: 'One picture again. Is your stroke in it?',
      tone: 'info',
      term: 'HEALED',
      detail: 'The copies agree.',
    };
  return {
    text:
      state === 'running' ? 'The network is back. Nodes are catching up.' : 'Some nodes have not caught up.',
    tone: 'info',
    term: 'HEALED',
    detail:
      differing > 0
        ? `The copies of ${cellCount(differing)} still differ.`
        : `Still no answer to ${strokeCount(waiting)}.`,
  };
}

function verdict(result: PictureResult, now: number): CanvasHeadline {
  const { strokes, conflicts } = result;
  if (strokes.length === 0)
    return { text: 'Nobody painted.', tone: 'info', detail: 'Cut again for another try.' };
  const [lost, twice] = [lostStrokes(result).length, promisedTwice(strokes).size];
  const errors = strokes.filter(hasError).length;
  const delayed = strokes.filter((stroke) => isDelayed(stroke, now)).length;
  if (lost + twice + conflicts.length > 0) {
    const answered =
      errors === 0 ? 'Every stroke was answered, but' : `${strokeCount(errors)} got an error, and`;
    const common = { tone: 'fail', term: 'GAVE UP CONSISTENCY' } as const;
    if (conflicts.length > 0)
      return {
        ...common,
        text: `${cellsHave(conflicts.length)} ${twoOrMore(conflicts.map(({ versions }) => versions.length))} owners.`,
        detail: `${answered} somebody must now choose.`,
      };
    if (lost === 0)
      return {
        ...common,
        text: `${cellsWere(twice)} promised twice.`,
        detail: `${answered} the copies have not settled who keeps them.`,
      };
    const cause = twice > 0 ? `${cellsWere(twice)} promised twice` : 'the copies dropped confirmed writes';
    return { ...common, text: `${strokesWere(lost)} confirmed, then lost.`, detail: `${answered} ${cause}.` };
  }
  if (errors + delayed === 0)
    return {
      text: 'No harm this time.',
      tone: 'ok',
      detail: 'Every stroke was answered, and no cell was promised twice.',
    };
  return {
    text: errors > 0 ? `${strokesWere(errors)} turned away.` : `${strokeCount(delayed)} had to wait.`,
    tone: 'fail',
    term: 'GAVE UP AVAILABILITY',
    detail: 'In return, no cell was promised to two people.',
  };
}

function duringMerge(result: PictureResult): CanvasHeadline {
  const { conflicts } = result;
  if (conflicts.length === 0)
    return {
      text: `Merged: ${promiseCount(lostStrokes(result).length)} had to be broken.`,
      tone: 'fail',
      detail: 'Keeping both versions let us choose who loses. It could not give one cell to two people.',
    };
  const again = conflicts.filter(isRepeatConflict).length;
  return {
    text: `${cellCount(conflicts.length)} left. Who keeps ${conflicts.length === 1 ? 'it' : 'each one'}?`,
    tone: 'info',
    term: 'MERGE',
    detail:
      again > 0
        ? `${cellsAre(again)} in conflict again: two people chose differently at once.`
        : 'Choose on your phone. The other painter loses the cell.',
  };
}
