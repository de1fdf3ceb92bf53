import {
  hasComparison,
  roundsOf,
  skipsRounds,
  type PaintingStep,
} from '#shared/boards/canvas/painting-steps.ts';
import { OUTCOMES } from '#shared/boards/canvas/prediction.ts';
import { TASK_IDS, type TaskId } from '#shared/boards/canvas/regions/setups.ts';
import type { CanvasSetup } from '#shared/boards/canvas/setups.ts';
import { PREDICTIONS } from '#shared/boards/reads/model.ts';
import type { LiveRound } from '#shared/lessons/courses.ts';
import type { PartsHad } from '#shared/plans/minutes.ts';
import { t as predictionText } from '#shared/teaching/guidance/canvas-prediction/messages.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { t as regionsText } from '#client/src/features/boards/canvas/regions/messages.ts';
import { t as readsText } from '#client/src/features/boards/reads/messages.ts';
import { roundTitle } from '#client/src/features/round/round-title.ts';
import { stepName } from '#client/src/features/round/step-names.ts';
import {
  CANVAS_NOTES,
  type CanvasFact,
  type CanvasStep,
} from '#client/src/features/teaching-notes/canvas/notes.ts';
import { slowMotionNotes } from '#client/src/features/teaching-notes/common-notes.ts';
import { t as notesText } from '#client/src/features/teaching-notes/messages.ts';
import type { StepNotes, StudentQuestion } from '#client/src/features/teaching-notes/model.ts';
import { notesAt, type NoteTable } from '#client/src/features/teaching-notes/note-table.ts';
import { READS_NOTES } from '#client/src/features/teaching-notes/reads/notes.ts';
import { REGIONS_NOTES, type RegionsFact } from '#client/src/features/teaching-notes/regions/notes.ts';
import { SHOP_NOTES } from '#client/src/features/teaching-notes/shop/notes.ts';
import { t } from './messages.ts';
import type { PlanRow } from './model.ts';

/* A round's plan is the console's notes at its main steps, for a run in which the teacher follows the large button. */

type PlannedStep = StepNotes & { readonly title: string; readonly minutes: number };

/** `steps`: those of the live class that are ticked. */
type Situation = { readonly steps: readonly PaintingStep[] | undefined; readonly hasPainted: boolean };

const STEPS: Readonly<Record<LiveRound['id'], (situation: Situation) => PlannedStep[]>> = {
  'live-class': canvasSteps,
  'live-regions': regionsSteps,
  'live-reads': readsSteps,
  'live-shop': shopSteps,
};

/** A note that recurs, such as how long to wait before the heal, is given only the first time. */
export function roundRows({ id }: LiveRound, ticked?: readonly PaintingStep[], had?: PartsHad): PlanRow[] {
  const steps = STEPS[id]({ steps: ticked, hasPainted: had?.given.includes('live-class') === true });
  return steps.map(({ title, minutes, notes }, index) => {
    const earlier = steps.slice(0, index).flatMap((step) => step.notes.map(({ text }) => text));
    const fresh = notes.filter(({ text }) => !earlier.includes(text));
    const text = fresh.find(({ kind }) => kind === 'say')?.text ?? null;
    return { title, minutes, text, notes: fresh.filter(({ kind }) => kind !== 'say') };
  });
}

/** What students usually ask during a round, each question once. */
export function roundQuestions({ id }: LiveRound, steps?: readonly PaintingStep[]): StudentQuestion[] {
  const all = STEPS[id]({ steps, hasPainted: false }).flatMap(({ questions }) => questions);
  return all.filter((one) => all.find(({ question }) => question === one.question) === one);
}

/** How the lobby of a meeting that opens with this round is introduced. */
export function joiningRow({ board }: LiveRound, minutes: number): PlanRow {
  const table = { canvas: CANVAS_NOTES, regions: REGIONS_NOTES, reads: READS_NOTES, shop: SHOP_NOTES }[board];
  const [say, ...notes] = notesAt<'lobby', string>(table, { step: 'lobby', facts: {} }).notes;
  return { title: t('join'), minutes, text: say?.text ?? null, notes };
}

function stepsFrom<Step extends string, Fact extends string>(table: NoteTable<Step, Fact>) {
  return (title: string, minutes: number, step: Step, ...holding: readonly Fact[]): PlannedStep => {
    const facts: Partial<Record<Fact, boolean>> = {};
    for (const fact of holding) facts[fact] = true;
    return { title, minutes, ...notesAt(table, { step, facts }) };
  };
}

/** What holds when each round goes as planned. */
const CANVAS_FACTS: Readonly<
  Record<
    CanvasSetup['id'],
    { readonly system: CanvasFact; readonly cut: CanvasFact; readonly result: readonly CanvasFact[] }
  >
> = {
  'quorum-loss': {
    system: 'quorum',
    cut: 'oneSideHasMajority',
    result: ['onlyMajorityServed', 'cutTurnedAway'],
  },
  'split-brain': {
    system: 'lastWriteWins',
    cut: 'answersAlone',
    result: ['answersAlone', 'cutBrokePromises'],
  },
  merge: { system: 'vectorClocks', cut: 'answersAlone', result: ['answersAlone', 'cutCausedConflicts'] },
};

function canvasStep(title: string, minutes: number, step: CanvasStep, ...facts: CanvasFact[]): PlannedStep {
  return stepsFrom(CANVAS_NOTES)(title, minutes, step, ...facts);
}

function canvasSteps({ steps, hasPainted }: Situation): PlannedStep[] {
  return [
    ...(hasPainted ? [] : [canvasStep(stepName('warm-up'), 1, 'warm-up', 'healthy')]),
    ...roundsOf(steps).flatMap(({ id }, index) => canvasRound(id, roundTitle(id, steps), index === 0)),
    ...(hasComparison(steps) ? comparisonSteps(steps) : []),
  ];
}

function canvasRound(id: CanvasSetup['id'], title: string, isFirst: boolean): PlannedStep[] {
  const { system, ...facts } = CANVAS_FACTS[id];
  const predict = withPrediction(canvasStep(title, 1, 'predict', system, 'healthy', 'hasUsualPrediction'));
  const cut = canvasStep(stepName('cut'), 1, 'cut', 'cleanCut', system, facts.cut);
  const result = canvasStep(
    stepName('result'),
    1,
    'result',
    'isUnchanged',
    'wasCleanCut',
    system,
    ...facts.result,
  );
  const merge = [canvasStep(stepName('merge'), 1, 'merge-pairs'), canvasStep(t('ruleVote'), 1, 'merge-vote')];
  return [
    ...(isFirst ? [predict, cut, result, slowMotionStep()] : [withCut(predict), result]),
    ...(id === 'merge' ? merge : []),
  ];
}

function comparisonSteps(steps: Situation['steps']): PlannedStep[] {
  const facts: CanvasFact[] = skipsRounds(steps) ? ['skipsRounds'] : [];
  return [
    canvasStep(stepName('compare'), 1, 'compare', ...facts),
    { ...canvasStep(t('seats'), 1, 'vote-seats'), notes: closingVote('vote-seats', 'seats-result') },
    { ...canvasStep(t('drawing'), 1, 'vote-drawing'), notes: closingVote('vote-drawing', 'drawing-result') },
  ];
}

/** The large button offers one after every result that has harm. The plan mentions it once in each round. */
function slowMotionStep(): PlannedStep {
  const step = stepsFrom({ 'slow-motion': slowMotionNotes })(t('slowMotion'), 0, 'slow-motion');
  return { ...step, notes: step.notes.filter(({ kind }) => kind === 'say') };
}

/** The later cuts repeat the first, so they share the row of their prediction. */
function withCut(step: PlannedStep): PlannedStep {
  const cut = { kind: 'then', title: notesText('title.then'), text: t('asBefore') } as const;
  return { ...step, minutes: step.minutes + 1, notes: [...step.notes, cut] };
}

function closingVote(...steps: (keyof typeof CANVAS_NOTES)[]): StepNotes['notes'] {
  return steps.flatMap((step) => notesAt(CANVAS_NOTES, { step, facts: {} }).notes);
}

function withPrediction(step: PlannedStep): PlannedStep {
  return withChoices(
    step,
    predictionText('question'),
    OUTCOMES.map((outcome) => predictionText(`choice.${outcome}`)),
  );
}

/** In class, only the wall and the phones list a prediction's choices. */
function withChoices(step: PlannedStep, question: string, choices: readonly string[]): PlannedStep {
  const numbered = choices.map((choice, index) => t('choice', { number: index + 1, choice }));
  const text = joinSentences(question, ...numbered);
  return { ...step, notes: [{ kind: 'ask', title: notesText('title.ask'), text }, ...step.notes] };
}

function regionsSteps({ hasPainted }: Situation): PlannedStep[] {
  const at = stepsFrom(REGIONS_NOTES);
  const tasks = TASK_IDS.flatMap((task: TaskId, index) => {
    const title = regionsText('task', { number: index + 1, goal: regionsText(`goal.${task}`) });
    const system: RegionsFact[] = task === 'two-leaders' ? ['failover', 'hadTwoLeaders'] : ['quorum'];
    return [
      at(title, 2, 'plan', task, 'hasTask', 'healthy', 'usualRegions'),
      ...(index === 0 ? [slowMotionStep()] : []),
      at(stepName('plans'), 1, 'plans', task, 'plansShowLesson', ...system),
    ];
  });
  // The round's minutes are those after the live class, which needs no warm-up.
  const warmUp = hasPainted ? [] : [at(stepName('warm-up'), 0, 'warm-up', 'hasTask')];
  return [...warmUp, ...tasks, at(stepName('compare'), 1, 'compare')];
}

function readsSteps(): PlannedStep[] {
  const at = stepsFrom(READS_NOTES);
  return [
    at(stepName('warm-up'), 1, 'warm-up', 'healthy'),
    withChoices(
      at(stepName('predict'), 1, 'predict', 'healthy', 'oneGroupHasMajority'),
      readsText('predict.headline'),
      PREDICTIONS.map((one) => readsText(`prediction.${one}`)),
    ),
    at(stepName('cut'), 1, 'cut', 'cleanCut', 'oneSideHasMajority'),
    at(stepName('heal'), 0.5, 'heal'),
    at(stepName('result'), 1.5, 'result', 'wasCleanCut', 'showedTradeOff'),
    slowMotionStep(),
  ];
}

function shopSteps(): PlannedStep[] {
  const at = stepsFrom(SHOP_NOTES);
  return [
    at(stepName('design'), 2, 'design', 'isStockCp'),
    at(stepName('warm-up'), 1, 'warm-up', 'healthy', 'hasCp', 'hasAp'),
    // What a price reads during the cut depends on the design that the class chooses, so that question is left out.
    at(stepName('cut'), 2, 'cut', 'cleanCut', 'hasCp'),
    at(stepName('heal'), 1, 'heal'),
    at(stepName('result'), 2, 'result', 'gaveErrors', 'gaveWrongAnswers'),
    slowMotionStep(),
    at(stepName('compare'), 2, 'compare'),
    at(t('changeCost'), 2, 'changed-costs', 'oversellingIsCheaper'),
  ];
}
