import { allowsDropOut } from '#shared/boards/canvas/drop-out.ts';
import { hasComparison } from '#shared/boards/canvas/painting-steps.ts';
import { closingVotesOf, USES } from '#shared/boards/canvas/votes.ts';
import { isComparison, isPaintingRound } from '#shared/plans/rows.ts';
import type { CanvasView } from '#shared/wire/canvas.ts';
import { roundName } from '#client/src/features/round/round-title.ts';
import { groupsMove } from '../../panels/groups/group-count.ts';
import { finishMove, leaveOutMove } from '../../panels/plan/onward-move.ts';
import { t as consoleText } from '../../messages.ts';
import type { Move } from '../../frame/activity.ts';
import type { RoundStep } from '../round/board.ts';
import { t as roundText } from '../round/messages.ts';
import {
  growCluster,
  lessonStep,
  loadingStep,
  networkStep,
  repeatOnce,
  retryStep,
  revealStep,
} from '../round/steps.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
import { skipTo } from '../../state/plan/start-row.ts';
import { mergeStepOf } from './merge/merge-step.ts';
import { rivalNamesMove } from './merge/rival-names-move.ts';
import { t } from './messages.ts';
import {
  canvasContextOf,
  canvasSequence,
  followsPlan,
  nextRoundAction,
  type CanvasContext,
  type NextRound,
} from './sequence.ts';
import { wordsAlone } from './words-alone.ts';

type StepName = Parameters<typeof t>[0] extends infer Key
  ? Key extends `step.${infer Name}.label`
    ? Name
    : never
  : never;

/** In these phases, the choice of groups is offered beside the large button. The menu has it too. */
const BEFORE_ROUND: readonly CanvasView['phase'][] = ['lobby', 'warm-up'];
/** A phone can name a rival in these phases, or will as soon as the network heals. */
const BEFORE_RESULT: readonly CanvasView['phase'][] = ['warm-up', 'predict', 'paint', 'catch-up'];

export function roundStepOf(clusterConsole: ClusterConsole): RoundStep {
  const context = canvasContextOf(clusterConsole);
  const found = context === null ? loadingStep() : classStepOf(context);
  if (clusterConsole.classroom.hasNoClass) return { ...found, ...wordsAlone(clusterConsole) };
  const choices = context === null ? [] : classChoicesOf(context);
  return choices.length === 0 ? found : { ...found, options: [...(found.options ?? []), ...choices] };
}

function classChoicesOf(context: CanvasContext): Move[] {
  const { clusterConsole, canvas, simulation } = context;
  // A majority never promises a cell twice.
  const canHaveRivals = simulation.plan.system.family !== 'majority';
  return [
    ...(BEFORE_ROUND.includes(canvas.phase) ? [groupsMove(clusterConsole)] : []),
    ...(canHaveRivals && BEFORE_RESULT.includes(canvas.phase) ? [rivalNamesMove(context)] : []),
  ];
}

function classStepOf(context: CanvasContext): RoundStep {
  const { clusterConsole, canvas } = context;
  const { hasNoClass, cues } = clusterConsole.classroom;
  const step = canvasSequence(context);
  switch (step.name) {
    case 'start': {
      const name = hasNoClass && canvas.hasBots ? 'startAlone' : 'start';
      // The new act opens with the same next phase.
      const start = labelled(name, growCluster(clusterConsole) ?? step.perform);
      return name === 'start' ? start : { ...start, hint: t('step.startAlone.hint') };
    }
    case 'predict':
      return canvas.phase === 'drop-out'
        ? dropOutStep(context, labelled('predict', step.perform))
        : labelled('predict', growCluster(clusterConsole) ?? step.perform);
    case 'cut':
      return canvas.isPredictionOpen === true
        ? labelled('showPrediction', () => cues.question('reveal'))
        : networkStep(step);
    case 'heal':
      return networkStep(step);
    case 'catching-up':
    case 'reveal':
      return revealStep(clusterConsole, step);
    case 'again': {
      const again = { label: roundText('again'), hint: t('step.again.hint'), perform: step.perform };
      const nextRound = nextRoundAction(context);
      const onward = nextRound === null ? stepPastComparison(clusterConsole) : nextRoundStep(nextRound);
      return repeatOnce(clusterConsole, context.simulation.header.system, again, onward);
    }
    case 'merge':
    case 'vote-rule':
    case 'auto-merge':
    case 'merging':
      return mergeStepOf(context, step);
    case 'next-round':
      return canvas.phase === 'drop-out'
        ? dropOutStep(context, nextRoundStep(step))
        : { ...nextRoundStep(step), options: [...dropOutMoves(context), ...earlyComparison(context)] };
    case 'compare':
      return { ...labelled('compare', step.perform), isOnward: true, options: dropOutMoves(context) };
    case 'comparing':
      return { label: roundText('comparing'), hint: t('step.comparing.hint') };
    case 'retry-comparison':
      return retryStep(step.perform);
    case 'finished':
      return canvas.phase === 'compare' ? closingStep(context) : lastRoundStep(context);
  }
}

/** The comparison needs strokes, so a round without any leads past it. */
function stepPastComparison(clusterConsole: ClusterConsole): RoundStep {
  const { classroom } = clusterConsole;
  const { next } = classroom.plan;
  return next !== null && isComparison(next) ? leaveOutMove(classroom, next) : lessonStep(clusterConsole);
}

function labelled(name: StepName, press: () => unknown): RoundStep {
  return { label: t(`step.${name}.label`), press };
}

function nextRoundStep({ setup, perform }: NextRound): RoundStep {
  return {
    label: consoleText('nextSetup', { title: roundName(setup.id) }),
    press: perform,
    isOnward: true,
  };
}

/** The optional step in which students switch their nodes off, if the system has it and no what-if offers it. */
function dropOutMoves({ clusterConsole, simulation, cue }: CanvasContext): Move[] {
  const label = t(clusterConsole.classroom.summary?.students === 0 ? 'alone.dropOut' : 'dropOut');
  const isWhatIf = clusterConsole.classroom.whatIfs.offered.includes('crashes');
  return allowsDropOut(simulation) && !isWhatIf ? [{ label, press: cue('drop-out') }] : [];
}

/** A class that is short of time can compare the systems before it has played them all. */
function earlyComparison(context: CanvasContext): Move[] {
  const { clusterConsole, canvas, cue } = context;
  if (!hasComparison(canvas.paintingSteps)) return [];
  if (!followsPlan(context)) return [labelled('compare', cue('compare'))];
  const { classroom } = clusterConsole;
  const toCome = classroom.plan.standing.rows.flatMap(({ item, state }) => (state === 'to-come' ? item : []));
  // It leaves out the remaining rounds, but must not take other rows with them.
  const row = toCome.find((one) => !isPaintingRound(one));
  return row !== undefined && isComparison(row) ? [labelled('compare', () => skipTo(classroom, row))] : [];
}

function dropOutStep({ simulation, cue }: CanvasContext, onward: Move): RoundStep {
  const { world, class: state } = simulation;
  const bots = world.nodes.filter((node) => state.seats[node]?.by === 'bot').map((node) => world.node(node));
  const options: Move[] = [
    { label: t('botOff'), ...(bots.some(({ up }) => up) && { press: cue('switch-bot-off') }) },
    { label: t('botOn'), ...(bots.some(({ up }) => !up) && { press: cue('switch-bot-on') }) },
  ];
  return {
    ...onward,
    options: bots.length > 0 ? options : [],
  };
}

/** No round and no comparison comes next. */
function lastRoundStep(context: CanvasContext): RoundStep {
  const { clusterConsole, canvas } = context;
  const onward = lessonStep(clusterConsole);
  return canvas.phase === 'drop-out'
    ? dropOutStep(context, onward)
    : { ...onward, options: [...dropOutMoves(context), finishMove(clusterConsole.classroom)] };
}

/** After the comparison, a class votes on which system suits each use, and goes on to the lesson. */
function closingStep(context: CanvasContext): RoundStep {
  const { clusterConsole, canvas, cue } = context;
  const { classroom } = clusterConsole;
  if (closingVotesOf(canvas.votes).openVote !== null)
    return labelled('showChoice', () => classroom.cues.question('reveal'));
  const unasked = USES.filter((use) => !canvas.votes.some(({ about }) => about === use));
  const [use] = classroom.summary?.students === 0 ? [] : unasked;
  const closing = use === undefined ? lessonStep(clusterConsole) : labelled(use, cue(`vote-${use}`));
  const end = use === undefined ? [finishMove(classroom)] : [];
  const nextRound = nextRoundAction(context);
  if (nextRound === null) return { ...closing, options: end };
  const next = nextRoundStep(nextRound);
  // After an early comparison, the class may go on or finish.
  return unasked.length === USES.length
    ? { ...next, options: [closing, ...end] }
    : { ...closing, options: [next, ...end] };
}
