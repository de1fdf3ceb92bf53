import { reasonNotes } from '../../node-notes.ts';
import { PREDICTIONS, rightPredictionOf, type ReadsChapter } from '#shared/boards/reads/model.ts';
import { findingMapOf } from '#client/src/diagrams/map/map-view.ts';
import { t } from '../../../boards/reads/messages.ts';
import OwnReads from '../../../boards/reads/OwnReads.svelte';
import PredictionChart from '../../../boards/reads/PredictionChart.svelte';
import { ownHeadline, resultHeadline } from '../../../boards/reads/texts.ts';
import type { BoardPages } from '../board-pages.ts';
import { boardFigure, plain, type Figure, type Note, type StoryStep } from '../../step.ts';
import ResultFigure from './ResultFigure.svelte';

const chapterSteps: BoardPages<'reads'>['steps'] = ({ content: summary }, own, questions) => {
  const { text, tone, term, detail } = resultHeadline(summary);
  const result = own?.content ?? { reads: [], prediction: null };
  const { reads, prediction, reasons = [] } = result;
  const steps: StoryStep[] = [
    {
      key: 'result',
      entrance: 'result',
      ...(term !== undefined && { label: term }),
      heading: text,
      tone,
      figure: resultFigure(summary),
      map: findingMapOf(summary.finding, 'partly'),
      notes: [plain(t('story.setting')), plain(detail), { kind: 'takeaway', text: t('takeaway') }],
      questions,
    },
  ];
  const outcome: Note[] = [plain(text)];
  if (summary.votes.some((count) => count > 0)) {
    const right = rightPredictionOf(summary);
    const chart = { votes: summary.votes, right, own: prediction };
    const figure = boardFigure(PredictionChart, chart);
    steps.push({
      key: 'prediction',
      entrance: 'answer',
      label: t('predicted'),
      heading: t('predict.headline'),
      answer: right === null ? undefined : t(`prediction.${right}`),
      figure,
      notes: [],
    });
  }
  if (reads.length > 0) {
    const headline = ownHeadline(result);
    const figure = boardFigure(OwnReads, { result, summary });
    steps.push({
      key: 'own',
      entrance: 'step',
      heading: headline.text,
      tone: headline.tone,
      figure,
      notes: reasonNotes(reasons),
      hasOwnResult: true,
    });
    outcome.push({ kind: 'own', text: headline.text });
  }
  return { steps, outcome };
};

function resultFigure(summary: ReadsChapter): Figure {
  return boardFigure(ResultFigure, { summary, plot: summary.plot ?? null });
}

export const readsPages: BoardPages<'reads'> = {
  steps: chapterSteps,
  result: resultFigure,
  predictions(summary) {
    const right = rightPredictionOf(summary);
    return right && { votes: summary.votes, right: [PREDICTIONS.indexOf(right)] };
  },
  askedPrediction({ votes }, own) {
    if (votes.every((count) => count === 0)) return null;
    const figure = boardFigure(PredictionChart, { votes, own: own?.prediction ?? null });
    return { heading: t('predict.headline'), figure };
  },
  hasRequests: ({ reads }) => reads.length > 0,
};
