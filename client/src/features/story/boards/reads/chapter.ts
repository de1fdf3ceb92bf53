import { reasonNotes } from '../../node-notes.ts';
import { rightPredictionOf } from '#shared/boards/reads/model.ts';
import { findingMapOf } from '../../../../diagrams/map/map-view.ts';
import { t } from '../../../boards/reads/messages.ts';
import OwnReads from '../../../boards/reads/OwnReads.svelte';
import PredictionChart from '../../../boards/reads/PredictionChart.svelte';
import ResultTable from '../../../boards/reads/ResultTable.svelte';
import { ownHeadline, resultHeadline } from '../../../boards/reads/texts.ts';
import type { ChapterSteps } from '../chapter-steps.ts';
import { boardFigure, plain, type Note, type StoryStep } from '../../step.ts';

export const chapterSteps: ChapterSteps<'reads'> = ({ content: summary }, own, questions) => {
  const { text, tone, term, detail } = resultHeadline(summary);
  const { reads = [], prediction = null, reasons = [] } = own?.content ?? {};
  const steps: StoryStep[] = [
    {
      key: 'result',
      entrance: 'result',
      ...(term !== undefined && { label: term }),
      heading: text,
      tone,
      figure: boardFigure(ResultTable, { summary }),
      map: findingMapOf(summary.finding, 'partly'),
      notes: [plain(t('story.setting')), plain(detail), { kind: 'takeaway', text: t('takeaway') }],
      questions,
    },
  ];
  const outcome: Note[] = [plain(text)];
  if (summary.votes.some((count) => count > 0)) {
    const chart = { votes: summary.votes, right: rightPredictionOf(summary), own: prediction };
    const figure = boardFigure(PredictionChart, chart);
    steps.push({
      key: 'prediction',
      entrance: 'answer',
      label: t('predicted'),
      heading: t('predict.headline'),
      figure,
      notes: [],
    });
  }
  if (reads.length > 0) {
    const headline = ownHeadline({ reads, prediction, reasons });
    const figure = boardFigure(OwnReads, { reads, summary });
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
