import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import type { RegionsView, TaskProgress } from '#shared/boards/canvas/regions/model.ts';
import { rankPlans } from '#shared/boards/canvas/regions/plans.ts';
import { REGIONS_SETUPS, TASK_IDS, taskNumber } from '#shared/boards/canvas/regions/setups.ts';
import { catchUpOf } from '#shared/boards/canvas/results.ts';
import { strokesIn } from '#shared/boards/canvas/strokes.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { CanvasCue, CanvasView } from '#shared/wire/canvas.ts';
import { planText } from '../../../../features/boards/canvas/regions/plan-text.ts';
import type { Move, RoundStep } from '../../modes/mode.ts';
import { t as roundText } from '../../round/messages.ts';
import {
  growCluster,
  lessonStep,
  loadingStep,
  networkStep,
  retryStep,
  revealStep,
} from '../../round/steps.ts';
import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
import { t as canvasText } from '../messages.ts';
import { t } from './messages.ts';
import { playPlan, suggestedPlan } from './play-plan.ts';

type Context = {
  readonly clusterConsole: ClusterConsole;
  readonly canvas: CanvasView;
  readonly regions: RegionsView;
  readonly simulation: Simulation;
  /** Returns a function that sends the cue. */
  readonly cue: (move: CanvasCue['move']) => () => unknown;
};

export function regionsStepOf(clusterConsole: ClusterConsole): RoundStep {
  const { canvas, cues } = clusterConsole.classroom;
  const { simulation, situation } = clusterConsole.live;
  if (canvas?.regions === undefined || simulation === null || situation === null) return loadingStep();
  const cue: Context['cue'] = (move) => () => cues.canvas(move, canvas.picture.number);
  const context = { clusterConsole, canvas, regions: canvas.regions, simulation, cue };
  if (isPartitioned(simulation.world)) return paintingStep(context);
  switch (canvas.phase) {
    case 'lobby':
    case 'warm-up':
    case 'drop-out':
      return openingStep(context);
    case 'predict':
      return planningStep(context);
    case 'paint':
      return paintingStep(context);
    case 'catch-up': {
      const { state } = catchUpOf(simulation, situation, canvas.picture);
      return revealStep(clusterConsole, state, canvasText('step.reveal.hint'), cue('reveal'));
    }
    case 'compare':
      return comparisonStep(context);
    case 'reveal':
    case 'merge':
    case 'auto-merge':
      return canvas.task === undefined ? freeResultStep(context) : resultStep(context, canvas.task);
  }
}

function openingStep(context: Context): RoundStep {
  const { clusterConsole, canvas, regions, cue } = context;
  if (canvas.phase === 'lobby') {
    const name = clusterConsole.classroom.summary?.students === 0 && canvas.hasBots ? 'startAlone' : 'start';
    const press = growCluster(clusterConsole) ?? cue('clear');
    return { label: canvasText(`step.${name}.label`), hint: canvasText(`step.${name}.hint`), press };
  }
  const next = nextTask(context);
  if (next === null || regions.nextTask !== TASK_IDS[0])
    return { ...networkStep(clusterConsole, 'cut', t('free.hint')), options: [next ?? courseStep(context)] };
  // The new act opens with the first task.
  return { ...next, hint: t('task.first'), press: growCluster(clusterConsole) ?? cue('next-task') };
}

function planningStep({ clusterConsole, canvas, regions }: Context): RoundStep {
  const move = (plan: number): Move => ({
    label: planText(plan),
    press: () => playPlan(clusterConsole, plan),
  });
  const [favourite, ...others] = rankPlans(regions.counts);
  const votesFor = (plan = -1): number => regions.counts[plan] ?? 0;
  const basis =
    favourite === undefined ? 'none' : votesFor(favourite) === votesFor(others[0]) ? 'tie' : 'favourite';
  return {
    ...move(suggestedPlan(canvas.task?.id ?? TASK_IDS[0], regions)),
    hint: t(`play.${basis}`),
    // In the plans' own order, so that they stay in place while the votes change.
    options: others.toSorted((a, b) => a - b).map(move),
  };
}

function paintingStep({ clusterConsole, canvas: { task, phase } }: Context): RoundStep {
  const heal = networkStep(
    clusterConsole,
    'heal',
    t(task?.id === 'two-leaders' ? 'heal.crowns' : 'heal.hint'),
  );
  const isSettling = phase === 'predict' || (phase === 'paint' && task?.isSettling === true);
  return isSettling ? { label: t('settling'), hint: t('settling.hint'), options: [heal] } : heal;
}

function resultStep(context: Context, task: TaskProgress): RoundStep {
  const { canvas, regions, simulation, cue } = context;
  const check = { label: t('check'), hint: t('check.hint'), press: cue('show-plans') };
  const again = { label: t('again'), press: cue('predict') };
  if (task.showsPlans !== true)
    return strokesIn(simulation.world.operations, canvas.picture).length > 0
      ? check
      : { ...again, hint: canvasText('step.again.hint'), options: [check] };

  const hint = t(`ask.${task.id}`);
  const onward = nextTask(context) ?? { label: t('compare'), press: cue('compare') };
  if (regions.outcomes === 'failed') return { ...retryStep(cue('show-plans')), options: [onward] };
  const finding = canvas.findings?.[simulation.header.id];
  // Without two leaders, the comparison would have nothing to show.
  return task.id === 'two-leaders' && finding !== undefined && finding.leaders.length < 2
    ? { ...again, hint: t('again.hint'), options: [onward, freeMove(context)] }
    : { ...onward, hint, options: [again, freeMove(context)] };
}

function freeResultStep(context: Context): RoundStep {
  const next = nextTask(context);
  const again = { label: roundText('again'), hint: t('free.result'), press: context.cue('clear') };
  // A cut during the warm-up does not mean that the class wants no tasks.
  if (next !== null && context.regions.nextTask === TASK_IDS[0])
    return { ...next, hint: t('task.first'), options: [again] };
  return { ...again, options: [next ?? courseStep(context)] };
}

function comparisonStep(context: Context): RoundStep {
  const { clusterConsole, canvas, cue } = context;
  if (canvas.comparison === null)
    return { label: roundText('comparing'), hint: canvasText('step.comparing.hint') };
  if (canvas.comparison === 'failed') return retryStep(cue('compare'));
  const end = { label: canvasText('end'), press: () => (clusterConsole.classroom.overlay = 'end') };
  return {
    ...(nextTask(context) ?? courseStep(context)),
    hint: t('end.hint'),
    options: [freeMove(context), end],
  };
}

/** Null after the last task. */
function nextTask({ clusterConsole, regions, cue }: Context): Move | null {
  if (regions.nextTask !== null)
    return { label: t('task', { number: taskNumber(regions.nextTask) }), press: cue('next-task') };
  const setup = REGIONS_SETUPS[REGIONS_SETUPS.findIndex(({ id }) => id === regions.setup) + 1];
  if (setup === undefined) return null;
  return {
    label: t('task', { number: taskNumber(setup.tasks[0]) }),
    press: () => clusterConsole.classroom.startSetup(setup),
  };
}

function courseStep({ clusterConsole }: Context): RoundStep {
  return lessonStep(clusterConsole, '');
}

function freeMove({ cue }: Context): Move {
  return { label: t('free'), press: cue('clear') };
}
