import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import type { RegionsView, TaskProgress } from '#shared/boards/canvas/regions/model.ts';
import { isolationOf, rankPlans } from '#shared/boards/canvas/regions/plans.ts';
import { REGIONS, REGIONS_SETUPS, taskNumber } from '#shared/boards/canvas/regions/setups.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { CanvasCue, CanvasView } from '#shared/wire/canvas.ts';
import { planText } from '../../../../../features/boards/canvas/regions/plan-text.ts';
import { playPlan } from '../../../../console/canvas/regions/play-plan.ts';
import {
  CONTROL,
  networkAction,
  type Guide,
  type GuideAction,
  type GuideContext,
  type GuideStep,
} from '../../guide.ts';
import { t as common } from '../../messages.ts';
import { t as canvasText } from '../canvas/messages.ts';
import { guideStepOf, isPlayersTurn } from '../canvas/steps.ts';
import { t } from './messages.ts';

type Context = GuideContext & { readonly canvas: CanvasView; readonly regions: RegionsView };

export const guide: Guide = (facts) => {
  const { canvas } = facts.cluster.classroom;
  if (canvas?.regions === undefined) return null;
  const context = { ...facts, canvas, regions: canvas.regions };
  const { task, phase } = canvas;
  if (task === undefined) return untaskedStep(context);
  if (phase === 'predict') return planningStep(context);
  if (isCutOrHealing(context)) return paintingStep(context);
  return phase === 'compare' ? comparisonStep(context) : resultStep(context, task);
};

/** Before the first task, or after the last. */
function untaskedStep(context: Context): GuideStep {
  const { cluster, canvas, node, simulation } = context;
  const next = nextTask(context);
  if (next !== null)
    return isCutOrHealing(context)
      ? paintingStep(context)
      : { prompt: t.parts('welcome', { node, nodes: cluster.nodes.length }), next };
  const finished = { prompt: t.parts('free'), next: 'finished' } as const;
  if (isPartitioned(simulation.world)) return { ...finished, further: networkAction(cluster, 'heal') };
  if (isRevealed(canvas.phase)) return { ...finished, further: moves(context, t('action.free'), 'clear') };
  if (isCutOrHealing(context)) {
    const { next: reveal } = paintingStep(context);
    return typeof reveal === 'object' ? { ...finished, further: reveal } : finished;
  }
  return { ...finished, further: planAction(context, isolationOf(REGIONS[0])) };
}

function planningStep(context: Context): GuideStep {
  const [plan] = rankPlans(context.regions.counts);
  return plan === undefined
    ? { prompt: t.parts('plan'), next: 'player' }
    : { prompt: t.parts('planned'), next: planAction(context, plan) };
}

/** The canvas's guide knows when a heal or a reveal is due. */
function paintingStep(context: Context): GuideStep {
  const { cluster, canvas } = context;
  if (canvas.phase === 'paint' && canvas.task?.isSettling === true)
    return { prompt: t.parts('settling'), next: 'nodes' };
  const { prompt } = guideStepOf({ ...context, hasPredicted: false });
  // After the reveal, no stroke is taken, so a second cut can only be healed.
  if (prompt === 'heal' || isRevealed(canvas.phase))
    return { prompt: t.parts('heal'), next: networkAction(cluster, 'heal') };
  if (prompt === 'reveal')
    return { prompt: canvasText.parts('prompt.reveal'), next: moves(context, common('reveal'), 'reveal') };
  if (!isPlayersTurn(prompt)) return { prompt: common.parts('catchUp'), next: 'nodes' };
  return {
    prompt: prompt === 'paint' ? t.parts('paint') : canvasText.parts('prompt.keepPainting'),
    next: 'player',
  };
}

function resultStep(context: Context, task: TaskProgress): GuideStep {
  const { canvas, simulation } = context;
  if (task.showsPlans !== true)
    return { prompt: t.parts('result'), next: moves(context, t('action.check'), 'show-plans') };
  const finding = canvas.findings?.[simulation.header.id];
  if (task.id === 'two-leaders' && finding !== undefined && finding.leaders.length < 2)
    return { prompt: t.parts('missed'), next: moves(context, t('action.again'), 'predict') };
  return {
    prompt: t.parts('checked'),
    next: nextTask(context) ?? moves(context, t('action.compare'), 'compare'),
  };
}

function comparisonStep(context: Context): GuideStep {
  const { comparison } = context.canvas;
  if (comparison === null) return { prompt: t.parts('comparing'), next: 'nodes' };
  return comparison === 'failed'
    ? {
        prompt: canvasText.parts('prompt.comparisonFailed'),
        next: moves(context, t('action.compare'), 'compare'),
      }
    : { prompt: t.parts('finished'), next: 'finished', further: moves(context, t('action.free'), 'clear') };
}

function isCutOrHealing({ canvas: { phase }, simulation }: Context): boolean {
  return isPartitioned(simulation.world) || phase === 'paint' || phase === 'catch-up';
}

/** Null after the last task. */
function nextTask(context: Context): GuideAction | null {
  const { cluster, regions } = context;
  if (regions.nextTask !== null)
    return moves(
      context,
      t('action.task', { number: taskNumber(regions.nextTask) }),
      'add-rival',
      'next-task',
    );
  const setup = REGIONS_SETUPS[REGIONS_SETUPS.findIndex(({ id }) => id === regions.setup) + 1];
  if (setup === undefined) return null;
  const label = t('action.task', { number: taskNumber(setup.tasks[0]) });
  return { label, perform: () => cluster.classroom.startSetup(setup) };
}

function planAction({ cluster }: Context, plan: number): GuideAction {
  return { label: planText(plan), perform: () => playPlan(cluster, plan, CONTROL) };
}

function moves(
  { cluster, canvas }: Context,
  label: string,
  ...all: readonly CanvasCue['move'][]
): GuideAction {
  const perform = async (): Promise<boolean> => {
    for (const move of all)
      if (!(await cluster.classroom.cues.canvas(move, canvas.picture.number))) return false;
    return true;
  };
  return { label, perform };
}
