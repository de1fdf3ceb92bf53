import { sacrificeOf } from '#shared/boards/canvas/comparison.ts';
import { quorumCountOf } from '#shared/boards/canvas/drop-out.ts';
import { skipsRounds } from '#shared/boards/canvas/painting-steps.ts';
import { OUTCOMES } from '#shared/boards/canvas/prediction.ts';
import { strokeRuleOf } from '#shared/boards/canvas/stroke-rule.ts';
import {
  findWhatIf,
  isPredicted,
  WHAT_IF_CHOICES,
  type PredictedWhatIfId,
} from '#shared/boards/canvas/what-if/records.ts';
import { showsChange } from '#shared/boards/canvas/what-if/result.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { CanvasView } from '#shared/wire/canvas.ts';
import { rightIndexes } from '#client/src/text/questions.ts';
import { predictionTexts } from '../../boards/canvas/prediction/texts.ts';
import type { ShownRound, StepNotes } from '../model.ts';
import { notesAt, type Moment } from '../note-table.ts';
import { commonestWrongChoice, majorityGroupOf, networkFactsOf } from '../run-facts.ts';
import { pictureFactsOf } from './any-result/facts.ts';
import { CANVAS_NOTES, type CanvasFact, type CanvasStep } from './notes.ts';

type CanvasMoment = Moment<CanvasStep, CanvasFact>;

export function canvasNotesOf(shown: ShownRound): StepNotes | null {
  return shown.canvas && notesAt(CANVAS_NOTES, momentOf(shown, shown.canvas));
}

function momentOf(shown: ShownRound, canvas: CanvasView): CanvasMoment {
  const { simulation, poll } = shown;
  const { comparison, cellMerge, phase } = canvas;
  const prediction = canvas.isPredictionShown ? poll : null;
  const votes = prediction?.counts?.at(-1) ?? [];
  const whatIf = canvas.whatIf === undefined ? null : findWhatIf(canvas.whatIf.id);
  const choices = whatIf?.prediction === undefined ? OUTCOMES : WHAT_IF_CHOICES[whatIf.prediction.question];
  // A what-if's prediction is never graded.
  const answer = canvas.whatIf?.result?.answer ?? null;
  const rightChoices = answer === null ? rightIndexes(prediction?.right ?? null) : [answer];
  const wrongChoice = commonestWrongChoice(votes, rightChoices) ?? -1;
  const wrongOutcome = choices[wrongChoice];
  const network = networkFactsOf(shown);
  const runs = comparison === null || comparison === 'failed' ? [] : comparison.runs;
  return {
    step: shown.slowMotion?.shown ? 'slow-motion' : stepOf(canvas),
    facts: {
      ...systemFactsOf(simulation),
      ...network,
      ...whatIfFactsOf(shown, canvas, network.healthy),
      isUnchanged: whatIf === null,
      hasUsualPrediction: prediction !== null && whatIf === null,
      ...pictureFactsOf(canvas, simulation),
      hasVotes: votes.some((count) => count > 0),
      ...(wrongOutcome && { [`predicted.${wrongOutcome}`]: true }),
      ...(phase === 'drop-out' && { [`dropOut.${quorumCountOf(simulation).state}`]: true }),
      pairsDisagreed: cellMerge?.boards.some(({ pairs }) => pairs.conflicting > 0) === true,
      skipsRounds: skipsRounds(canvas.paintingSteps),
      comparisonInconclusive: runs.some((run) => sacrificeOf(run) === null),
      replayKeptErrors: runs.some(({ costs, errorCells }) => costs.errors > errorCells.length),
    },
    wrongPrediction: prediction ? predictionTexts(prediction).choices[wrongChoice] : undefined,
  };
}

function stepOf({ phase, isPredictionOpen, cellMerge, votes }: CanvasView): CanvasStep {
  switch (phase) {
    case 'lobby':
    case 'warm-up':
    case 'drop-out':
      return phase;
    case 'predict':
      return isPredictionOpen === true ? 'predict' : 'votes';
    case 'paint':
      return 'cut';
    case 'catch-up':
      return 'heal';
    case 'reveal':
      return 'result';
    case 'merge':
    case 'auto-merge':
      return `merge-${cellMerge?.step ?? 'pairs'}`;
    case 'compare': {
      const vote = votes.at(-1);
      if (vote === undefined || vote.about === 'merge-rule') return 'compare';
      return vote.isOpen ? `vote-${vote.about}` : `${vote.about}-result`;
    }
  }
}

function systemFactsOf({ plan }: Simulation): CanvasMoment['facts'] {
  const rule = strokeRuleOf(plan);
  if (rule === null || rule.exception !== undefined) return {};
  const system = plan.system.id;
  const hasMembers = rule.needs.kind === 'members';
  return {
    quorum: system === 'etcd' && (rule.needs.kind === 'majority' || hasMembers),
    hasMembers,
    lastWriteWins: system === 'last-write-wins',
    vectorClocks: system === 'vector-clock',
    answersAlone: rule.needs.kind === 'own-node',
  };
}

/** Whether the groups are still as a what-if's expected answer assumes. */
const HAS_EXPECTED_GROUPS: Readonly<Record<PredictedWhatIfId, (simulation: Simulation) => boolean>> = {
  'leader-in-minority': (simulation) => majorityGroupOf(simulation) === 'B',
  'leader-in-majority': (simulation) => majorityGroupOf(simulation) === 'B',
  'equal-sides': (simulation) => majorityGroupOf(simulation) === null,
  'fast-clocks': () => true,
};

function whatIfFactsOf(
  { simulation }: ShownRound,
  { whatIf, phase }: CanvasView,
  isHealthy: boolean,
): CanvasMoment['facts'] {
  if (whatIf === undefined) return {};
  const { id, result } = whatIf;
  return {
    [id]: true,
    premiseHolds: phase === 'predict' && isHealthy && isPredicted(id) && HAS_EXPECTED_GROUPS[id](simulation),
    wasAsExpected: result?.isAsExpected === true,
    showsChange: result !== null && showsChange(id, result),
    errorsTookEffect: result?.now.groups.some(({ tookEffect }) => tookEffect > 0) === true,
  };
}
