import { rankPlans } from '#shared/boards/canvas/regions/plans.ts';
import { strokesIn } from '#shared/boards/canvas/strokes.ts';
import { isRevealed } from '#shared/round/phases.ts';
import { planText } from '#client/src/features/boards/canvas/regions/plan-text.ts';
import type { Move } from '../../frame/activity.ts';
import type { RoundStep } from '../round/board.ts';
import { t as roundText } from '../round/messages.ts';
import { healAction, type Action } from '../round/sequence.ts';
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
import { t as canvasText } from '../canvas/messages.ts';
import { againAction } from '../canvas/sequence.ts';
import { t } from './messages.ts';
import {
  cutFreelyAction,
  nextTaskAction,
  onwardAction,
  planAction,
  regionsContextOf,
  regionsSequence,
  type NextTask,
  type PlayPlan,
  type RegionsContext,
} from './sequence.ts';
import { finishMove } from '../../panels/plan/onward-move.ts';

export function regionsStepOf(clusterConsole: ClusterConsole): RoundStep {
  const context = regionsContextOf(clusterConsole);
  if (context === null) return loadingStep();
  const { classroom } = clusterConsole;
  const { task, hasBots } = context.canvas;
  const step = regionsSequence(context);
  switch (step.name) {
    case 'start': {
      const name = classroom.hasNoClass && hasBots ? 'startAlone' : 'start';
      const press = growCluster(clusterConsole) ?? step.perform;
      const hint = name === 'start' ? undefined : canvasText('step.startAlone.hint');
      return { label: canvasText(`step.${name}.label`), hint, press };
    }
    case 'task':
    case 'compare':
      return task?.showsPlans === true ? checkedStep(context, step) : firstTaskStep(context, step);
    case 'play-plan':
      return planningStep(context, step);
    case 'settling':
      return { label: t('settling'), hint: t('settling.hint'), options: [healStep(context)] };
    case 'heal':
      return healStep(context);
    case 'catching-up':
    case 'reveal':
      return revealStep(clusterConsole, step);
    case 'check-plans':
      return checkStep(context, step);
    case 'again':
      return (
        retryPlansStep(context) ??
        repeatTask(
          context,
          { hint: t('again.hint'), options: [freeMove(context)] },
          onwardMove(onwardAction(context)),
        )
      );
    case 'comparing':
      return { label: roundText('comparing'), hint: canvasText('step.comparing.hint') };
    case 'retry-comparison':
      return retryStep(step.perform);
    case 'finished':
      return { ...taskOrLesson(context), options: [freeMove(context), finishMove(clusterConsole.classroom)] };
    case 'cut-freely':
      return { ...freeAgainStep(context), options: [taskOrLesson(context)] };
    case 'cut':
      return { ...networkStep(step, t('free.hint')), options: [taskOrLesson(context)] };
  }
}

function firstTaskStep(context: RegionsContext, step: NextTask | Action<'compare'>): RoundStep {
  const first = onwardMove(step);
  if (isRevealed(context.canvas.phase)) return { ...first, options: [freeAgainStep(context)] };
  // The new act opens with the first task.
  return { ...first, press: growCluster(context.clusterConsole) ?? step.perform };
}

function planningStep(context: RegionsContext, step: PlayPlan): RoundStep {
  const { counts } = context.regions;
  const moveOf = ({ plan, perform }: PlayPlan): Move => ({ label: planText(plan), press: perform });
  const [favourite, ...others] = rankPlans(counts);
  const votesFor = (plan = -1): number => counts[plan] ?? 0;
  const basis =
    favourite === undefined ? 'none' : votesFor(favourite) === votesFor(others[0]) ? 'tie' : 'favourite';
  return {
    ...moveOf(step),
    hint: t(`play.${basis}`),
    // In the plans' own order, so that they stay in place while the votes change.
    options: others.toSorted((a, b) => a - b).map((plan) => moveOf(planAction(context, plan))),
  };
}

function healStep({ clusterConsole }: RegionsContext): RoundStep {
  return networkStep(healAction(clusterConsole));
}

function checkStep(context: RegionsContext, { perform }: Action): RoundStep {
  const { canvas, simulation } = context;
  const check = { label: t('check'), press: perform };
  return strokesIn(simulation.world.operations, canvas.picture).length > 0
    ? check
    : repeatTask(context, { hint: canvasText('step.again.hint') }, check);
}

function repeatTask(context: RegionsContext, why: Omit<RoundStep, 'label'>, onward: RoundStep): RoundStep {
  const again = { ...why, label: t('again'), perform: againAction(context).perform };
  return repeatOnce(context.clusterConsole, context.canvas.task?.id ?? '', again, onward);
}

function checkedStep(context: RegionsContext, step: NextTask | Action<'compare'>): RoundStep {
  const options = [againMove(context), freeMove(context)];
  return retryPlansStep(context) ?? { ...onwardMove(step), options };
}

/** Null unless the plans' replays have failed. */
function retryPlansStep(context: RegionsContext): RoundStep | null {
  if (context.regions.outcomes !== 'failed') return null;
  return { ...retryStep(context.cue('show-plans')), options: [onwardMove(onwardAction(context))] };
}

function freeAgainStep(context: RegionsContext): RoundStep {
  return { label: roundText('again'), press: cutFreelyAction(context).perform };
}

function taskOrLesson(context: RegionsContext): Move {
  const next = nextTaskAction(context);
  return next === null ? lessonStep(context.clusterConsole) : onwardMove(next);
}

function onwardMove(step: NextTask | Action<'compare'>): Move {
  return {
    label: step.name === 'task' ? t('task', { number: step.number }) : t('compare'),
    press: step.perform,
  };
}

function againMove(context: RegionsContext): Move {
  return { label: t('again'), press: againAction(context).perform };
}

function freeMove(context: RegionsContext): Move {
  return { label: t('free'), press: cutFreelyAction(context).perform };
}
