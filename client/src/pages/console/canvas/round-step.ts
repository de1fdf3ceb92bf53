import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { allowsDropOut, quorumCountOf } from '#shared/boards/canvas/drop-out.ts';
import { catchUpOf, resultOf } from '#shared/boards/canvas/results.ts';
import { closingVotesOf, USES } from '#shared/boards/canvas/votes.ts';
import { nextSetupAfter } from '#shared/boards/canvas/setups.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { CanvasCue, CanvasView } from '#shared/wire/canvas.ts';
import { roundName } from '../../../features/round/round-title.ts';
import { t as savingText } from '../../../features/story/saving/messages.ts';
import { groupsMove, startInSameGroups } from '../groups/group-count.ts';
import { t as guideText } from '../guidance/messages.ts';
import type { Move, RoundStep } from '../modes/mode.ts';
import { t as roundText } from '../round/messages.ts';
import { growCluster, lessonStep, loadingStep, networkStep, retryStep, revealStep } from '../round/steps.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
import { mergeStepOf } from './merge/merge-step.ts';
import { t } from './messages.ts';
import { wordsAlone } from './words-alone.ts';

type StepName = Parameters<typeof t>[0] extends infer Key
  ? Key extends `step.${infer Name}.label`
    ? Name
    : never
  : never;

type Context = {
  readonly clusterConsole: ClusterConsole;
  readonly canvas: CanvasView;
  readonly simulation: Simulation;
  /** Returns a function that sends the cue. */
  readonly cue: (move: CanvasCue['move']) => () => unknown;
};

/** In these phases, the choice of groups is offered beside the large button. The menu has it too. */
const BETWEEN_ROUNDS: readonly CanvasView['phase'][] = ['lobby', 'warm-up', 'predict', 'reveal'];

export function roundStepOf(clusterConsole: ClusterConsole): RoundStep {
  const { summary, canvas } = clusterConsole.classroom;
  const found = classStepOf(clusterConsole);
  if (summary?.students === 0) return { ...found, ...wordsAlone(clusterConsole) };
  return canvas !== null && BETWEEN_ROUNDS.includes(canvas.phase)
    ? { ...found, options: [...(found.options ?? []), groupsMove(clusterConsole)] }
    : found;
}

function classStepOf(clusterConsole: ClusterConsole): RoundStep {
  const { classroom, live } = clusterConsole;
  const { canvas, poll, cues } = classroom;
  const { simulation, situation } = live;
  if (canvas === null || simulation === null || situation === null) return loadingStep();
  const cue: Context['cue'] = (move) => () => cues.canvas(move, canvas.picture.number);
  const context = { clusterConsole, canvas, simulation, cue };
  const heal = networkStep(clusterConsole, 'heal', t('step.heal.hint'));
  if (isPartitioned(simulation.world)) return heal;

  switch (canvas.phase) {
    case 'lobby':
    case 'warm-up':
      return openingStep(context);
    case 'drop-out':
      return dropOutStep(context);
    case 'predict':
      return canvas.isPredictionShown && poll?.is === 'open'
        ? step('showPrediction', () => cues.question('reveal'))
        : networkStep(clusterConsole, 'cut', t('step.cut.hint'));
    case 'paint':
      return heal;
    case 'catch-up':
      return revealStep(
        clusterConsole,
        catchUpOf(simulation, situation, canvas.picture).state,
        t('step.reveal.hint'),
        cue('reveal'),
      );
    case 'reveal':
    case 'merge':
    case 'auto-merge':
      return resultStep(context);
    case 'compare':
      return comparisonStep(context);
  }
}

function step(name: StepName, press?: Move['press']): RoundStep {
  return { label: t(`step.${name}.label`), hint: t(`step.${name}.hint`), ...(press && { press }) };
}

function openingStep({ clusterConsole, canvas, cue }: Context): RoundStep {
  const students = clusterConsole.classroom.summary?.students ?? 0;
  // The new act opens with the same next phase.
  const grow = growCluster(clusterConsole);
  if (canvas.phase === 'warm-up') return step('predict', grow ?? cue('predict'));
  return step(students === 0 && canvas.hasBots ? 'startAlone' : 'start', grow ?? cue('clear'));
}

function dropOutStep(context: Context): RoundStep {
  const { simulation, cue } = context;
  const { world, class: state } = simulation;
  const bots = world.nodes.filter((node) => state.seats[node]?.by === 'bot').map((node) => world.node(node));
  const options: Move[] = [
    { label: t('botOff'), ...(bots.some(({ up }) => up) && { press: cue('switch-bot-off') }) },
    { label: t('botOn'), ...(bots.some(({ up }) => !up) && { press: cue('switch-bot-on') }) },
  ];
  return {
    ...(nextRound(context) ?? step('predict', cue('predict'))),
    hint: t(`dropOut.${quorumCountOf(simulation).state}`),
    options: bots.length > 0 ? options : [],
  };
}

function resultStep(context: Context): RoundStep {
  const { canvas, simulation, cue } = context;
  const { strokes, conflicts } = resultOf(simulation, canvas.picture);
  if (strokes.length === 0)
    return { label: roundText('again'), hint: t('step.again.hint'), press: cue('predict') };
  const merging = mergeStepOf({
    canvas,
    cue,
    hasConflicts: conflicts.length > 0 && simulation.plan.system.canMerge === true,
    hasStudents: context.clusterConsole.classroom.summary?.students !== 0,
  });
  if (merging !== null) return merging;
  const compare = step('compare', cue('compare'));
  const label = t(context.clusterConsole.classroom.summary?.students === 0 ? 'alone.dropOut' : 'dropOut');
  const dropOut = allowsDropOut(simulation) ? [{ label, press: cue('drop-out') }] : [];
  const next = nextRound(context);
  return next === null ? { ...compare, options: dropOut } : { ...next, options: [...dropOut, compare] };
}

function comparisonStep(context: Context): RoundStep {
  const { clusterConsole, canvas, cue } = context;
  const { classroom } = clusterConsole;
  if (canvas.comparison === null) return { label: roundText('comparing'), hint: t('step.comparing.hint') };
  if (canvas.comparison === 'failed') return retryStep(cue('compare'));
  if (closingVotesOf(canvas.votes).openVote !== null)
    return step('showChoice', () => classroom.cues.question('reveal'));
  const unasked = USES.filter((use) => !canvas.votes.some(({ about }) => about === use));
  const [use] = classroom.summary?.students === 0 ? [] : unasked;
  const closing =
    use === undefined
      ? lessonStep(clusterConsole, t('lesson.hint', { button: savingText('save') }))
      : step(use, cue(`vote-${use}`));
  const end = use === undefined ? [{ label: t('end'), press: () => (classroom.overlay = 'end') }] : [];
  const next = nextRound(context);
  if (next === null) return { ...closing, options: end };
  // After an early comparison, the class may go on or finish.
  return unasked.length === USES.length
    ? { ...next, options: [closing, ...end] }
    : { ...closing, options: [next, ...end] };
}

/** Null after the last round, and outside the ready set-ups. */
function nextRound({ clusterConsole, simulation }: Context): RoundStep | null {
  const next = nextSetupAfter(simulation.header);
  if (next === null) return null;
  return {
    label: guideText('nextSetup', { title: roundName(next.id) }),
    hint: t('discuss'),
    press: () => startInSameGroups(clusterConsole, next),
  };
}
