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
import { inEnglish } from '#shared/text/catalogue.ts';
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
import type { Note, StepNotes, StudentQuestion } from '#client/src/features/teaching-notes/model.ts';
import { notesAt, type NoteTable } from '#client/src/features/teaching-notes/note-table.ts';
import { READS_NOTES } from '#client/src/features/teaching-notes/reads/notes.ts';
import { REGIONS_NOTES, type RegionsFact } from '#client/src/features/teaching-notes/regions/notes.ts';
import { SHOP_NOTES } from '#client/src/features/teaching-notes/shop/notes.ts';
import { t } from './messages.ts';
import type { PlanRow } from './model.ts';

/* A round's plan is the console's notes at its main steps, for a run in which the teacher follows the large button. */

/** `actingMinutes`: what the step takes besides its notes, for its votes and for the class to act or to wait. */
type PlannedStep = StepNotes & {
  readonly title: string;
  readonly actingMinutes: number;
  readonly isOptional?: true;
  /** The class votes in every round, although the notes list the choices only once. */
  readonly isPrediction?: true;
  /** The step of the live class that it belongs to. */
  readonly owner?: PaintingStep | undefined;
};

/** `steps`: those of the live class that the class plays. */
type Situation = { readonly steps: readonly PaintingStep[] | undefined; readonly hasPainted: boolean };

const STEPS: Readonly<Record<LiveRound['id'], (situation: Situation) => PlannedStep[]>> = {
  'live-class': canvasSteps,
  'live-regions': regionsSteps,
  'live-reads': readsSteps,
  'live-shop': shopSteps,
};

const WORDS_PER_MINUTE = 130;
const SPOKEN_NOTES: readonly Note['kind'][] = ['say', 'ask', 'answer'];

/** `only`: one step of the live class, which is played among `steps`. */
export type RoundChoice = {
  readonly steps?: readonly PaintingStep[] | undefined;
  readonly only?: PaintingStep | null;
};

/** A note that recurs, such as how long to wait before the heal, is given only the first time. */
export function roundRows(
  { id }: LiveRound,
  { steps: chosen, only = null }: RoundChoice = {},
  had?: PartsHad,
): PlanRow[] {
  const situation = { steps: chosen, hasPainted: had?.given.includes('live-class') === true };
  const minutes = inEnglish(() => withoutRepeats(STEPS[id](situation))).map(minutesOf);
  return withoutRepeats(STEPS[id](situation)).flatMap(({ title, notes, owner }, index) => {
    if (only !== null && owner !== only) return [];
    const text = notes.find(({ kind }) => kind === 'say')?.text ?? null;
    return { title, minutes: minutes[index] ?? 0, text, notes: notes.filter(({ kind }) => kind !== 'say') };
  });
}

/** A step that has nothing new to say gives its time to the one before. */
function withoutRepeats(steps: readonly PlannedStep[]): PlannedStep[] {
  const kept: PlannedStep[] = [];
  for (const step of steps) {
    const earlier = kept.flatMap(({ notes }) => notes.map(({ text }) => text));
    const notes = step.notes.filter(({ text }) => !earlier.includes(text));
    const previous = notes.length === 0 ? kept.pop() : undefined;
    if (previous === undefined) kept.push({ ...step, notes });
    else kept.push({ ...previous, actingMinutes: previous.actingMinutes + step.actingMinutes });
  }
  return kept;
}

/** The rule for a round's minutes: what is said, a minute for each vote or question, and the step's own time. */
function minutesOf({ notes, actingMinutes, isOptional, isPrediction }: PlannedStep): number {
  if (isOptional === true) return 0;
  const words = notes.flatMap(({ kind, text }) => (SPOKEN_NOTES.includes(kind) ? text.split(/\s+/) : []));
  const questions = isPrediction === true ? 1 : notes.filter(({ kind }) => kind === 'ask').length;
  return words.length / WORDS_PER_MINUTE + questions + actingMinutes;
}

/** What students usually ask during a round, each question once. */
export function roundQuestions(
  { id }: LiveRound,
  { steps, only = null }: RoundChoice = {},
): StudentQuestion[] {
  const all = STEPS[id]({ steps, hasPainted: false }).flatMap(({ questions, owner }) =>
    questions.map((one) => ({ one, owner })),
  );
  return all
    .filter((entry) => all.find(({ one }) => one.question === entry.one.question) === entry)
    .flatMap(({ one, owner }) => (only === null || owner === only ? one : []));
}

/** How the lobby of a meeting that opens with this round is introduced. */
export function joiningRow({ board }: LiveRound, minutes: number): PlanRow {
  const table = { canvas: CANVAS_NOTES, regions: REGIONS_NOTES, reads: READS_NOTES, shop: SHOP_NOTES }[board];
  const [say, ...notes] = notesAt<'lobby', string>(table, { step: 'lobby', facts: {} }).notes;
  return { title: t('join'), minutes, text: say?.text ?? null, notes };
}

function stepsFrom<Step extends string, Fact extends string>(table: NoteTable<Step, Fact>) {
  return (title: string, actingMinutes: number, step: Step, ...holding: readonly Fact[]): PlannedStep => {
    const facts: Partial<Record<Fact, boolean>> = {};
    for (const fact of holding) facts[fact] = true;
    return { title, actingMinutes, ...notesAt(table, { step, facts }) };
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

function canvasStep(
  title: string,
  actingMinutes: number,
  step: CanvasStep,
  ...facts: CanvasFact[]
): PlannedStep {
  return stepsFrom(CANVAS_NOTES)(title, actingMinutes, step, ...facts);
}

function canvasSteps({ steps, hasPainted }: Situation): PlannedStep[] {
  const warmUp = hasPainted ? [] : [canvasStep(stepName('warm-up'), 1, 'warm-up', 'healthy')];
  const rounds = roundsOf(steps).flatMap(({ id }, index) => {
    const round = canvasRound(id, roundTitle(id, steps), index === 0);
    return [...(index === 0 ? warmUp : []), ...round].map((step) => ({ ...step, owner: id }));
  });
  const comparison = hasComparison(steps) ? comparisonSteps(steps) : [];
  return [...rounds, ...comparison.map((step) => ({ ...step, owner: 'compare' as const }))];
}

function canvasRound(id: CanvasSetup['id'], title: string, isFirst: boolean): PlannedStep[] {
  const { system, ...facts } = CANVAS_FACTS[id];
  const merge = [canvasStep(stepName('merge'), 2, 'merge-pairs'), canvasStep(t('ruleVote'), 1, 'merge-vote')];
  return [
    withPrediction(canvasStep(title, 0, 'predict', system, 'healthy', 'hasUsualPrediction')),
    canvasStep(stepName('cut'), 1, 'cut', 'cleanCut', system, facts.cut),
    canvasStep(stepName('result'), 0.5, 'result', 'isUnchanged', 'wasCleanCut', system, ...facts.result),
    ...(isFirst ? [slowMotionStep()] : []),
    ...(id === 'merge' ? merge : []),
  ];
}

function comparisonSteps(steps: Situation['steps']): PlannedStep[] {
  const facts: CanvasFact[] = skipsRounds(steps) ? ['skipsRounds'] : [];
  return [
    canvasStep(stepName('compare'), 0, 'compare', ...facts),
    { ...canvasStep(t('seats'), 1, 'vote-seats'), notes: closingVote('vote-seats', 'seats-result') },
    { ...canvasStep(t('drawing'), 1, 'vote-drawing'), notes: closingVote('vote-drawing', 'drawing-result') },
  ];
}

/** The console offers one after every result that has harm. The plan mentions it once in each round, and allows it no time. */
function slowMotionStep(): PlannedStep {
  const step = stepsFrom({ 'slow-motion': slowMotionNotes })(t('slowMotion'), 0, 'slow-motion');
  return { ...step, isOptional: true, notes: step.notes.filter(({ kind }) => kind === 'say') };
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
  return {
    ...step,
    isPrediction: true,
    notes: [{ kind: 'ask', title: notesText('title.ask'), text }, ...step.notes],
  };
}

function regionsSteps({ hasPainted }: Situation): PlannedStep[] {
  const at = stepsFrom(REGIONS_NOTES);
  const tasks = TASK_IDS.flatMap((task: TaskId, index) => {
    const title = regionsText('task', { number: index + 1, goal: regionsText(`goal.${task}`) });
    const system: RegionsFact[] = task === 'two-leaders' ? ['failover', 'hadTwoLeaders'] : ['quorum'];
    return [
      at(title, 2, 'plan', task, 'hasTask', 'healthy', 'usualRegions'),
      ...(index === 0 ? [slowMotionStep()] : []),
      at(stepName('plans'), 0.5, 'plans', task, 'plansShowLesson', ...system),
    ];
  });
  // The round's minutes are those after the live class, which needs no warm-up.
  const warmUp = hasPainted
    ? []
    : [{ ...at(stepName('warm-up'), 0, 'warm-up', 'hasTask'), isOptional: true as const }];
  return [...warmUp, ...tasks, at(stepName('compare'), 0, 'compare')];
}

function readsSteps(): PlannedStep[] {
  const at = stepsFrom(READS_NOTES);
  return [
    at(stepName('warm-up'), 1, 'warm-up', 'healthy'),
    withChoices(
      at(stepName('predict'), 0, 'predict', 'healthy', 'oneGroupHasMajority'),
      readsText('predict.headline'),
      PREDICTIONS.map((one) => readsText(`prediction.${one}`)),
    ),
    at(stepName('cut'), 1, 'cut', 'cleanCut', 'oneSideHasMajority'),
    at(stepName('heal'), 0.5, 'heal'),
    at(stepName('result'), 0, 'result', 'wasCleanCut', 'showedTradeOff'),
    slowMotionStep(),
  ];
}

function shopSteps(): PlannedStep[] {
  const at = stepsFrom(SHOP_NOTES);
  return [
    at(stepName('design'), 1, 'design', 'isStockCp'),
    at(stepName('warm-up'), 1, 'warm-up', 'healthy', 'hasCp', 'hasAp'),
    // What a price reads during the cut depends on the design that the class chooses, so that question is left out.
    at(stepName('cut'), 2, 'cut', 'cleanCut', 'hasCp'),
    at(stepName('heal'), 0.5, 'heal'),
    at(stepName('result'), 0, 'result', 'gaveErrors', 'gaveWrongAnswers'),
    slowMotionStep(),
    at(stepName('compare'), 0, 'compare'),
    at(t('changeCost'), 0, 'changed-costs', 'oversellingIsCheaper'),
  ];
}
