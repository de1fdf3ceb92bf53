import { findingMapOf } from '../../../../diagrams/map/map-view.ts';
import { shopServiceOf } from '../../../boards/shop/service.ts';
import { scoresOf } from '#shared/boards/shop/costs.ts';
import ComparisonBoard from '../../../boards/shop/ComparisonBoard.svelte';
import DesignBoard from '../../../boards/shop/DesignBoard.svelte';
import { t } from '../../../boards/shop/messages.ts';
import { receiptHeadline } from '../../../boards/shop/receipt-text.ts';
import Receipt from '../../../boards/shop/Receipt.svelte';
import ResultBoard from '../../../boards/shop/ResultBoard.svelte';
import { revealText } from '../../../boards/shop/reveal-text.ts';
import { choicesText, comparisonHeadline, ownScoreText } from '../../../boards/shop/shop-text.ts';
import type { ChapterSteps } from '../chapter-steps.ts';
import { boardFigure, plain, type Note, type StoryStep } from '../../step.ts';

const ownNote = (text: string): Note => ({ kind: 'own', text });

/** The class's design, what the cut did to it, the reader's receipt, and what each choice would have cost. */
export const chapterSteps: ChapterSteps<'shop'> = ({ content }, own, questions) => {
  const { trip, tally, result, comparison, costs, finding } = content;
  const { design = null, receipt = [], reasons } = own?.content ?? {};
  const harms = comparison ?? content.designHarms ?? null;
  const revealed = revealText(result, trip.design, harms, finding);
  const steps: StoryStep[] = [
    {
      key: 'design',
      entrance: 'step',
      heading: t('question'),
      figure: boardFigure(DesignBoard, { tally, showsVotes: true }),
      notes: [
        plain(t('story.class', { choices: choicesText((feature) => trip.design[feature]) })),
        ...(design === null
          ? []
          : [ownNote(t('story.own', { choices: choicesText((feature) => design[feature]) }))]),
      ],
    },
    {
      key: 'result',
      entrance: 'result',
      heading: revealed.text,
      tone: revealed.tone,
      figure: boardFigure(ResultBoard, { result, design: trip.design, comparison: harms }),
      map: findingMapOf(finding, shopServiceOf(trip)),
      notes: revealed.detail === '' ? [] : [plain(revealed.detail)],
      questions,
    },
  ];
  const outcome = [plain(revealed.text)];
  if (receipt.length > 0) {
    const { text: heading, tone } = receiptHeadline(receipt);
    steps.push({
      key: 'receipt',
      entrance: 'step',
      heading,
      tone,
      figure: boardFigure(Receipt, { receipt, trip, reasons }),
      notes: [],
      hasOwnResult: true,
    });
    outcome.unshift(ownNote(heading));
  }
  if (comparison !== null) {
    const best = comparisonHeadline(comparison, costs);
    const score = ownScoreText(scoresOf(comparison, costs), design, trip.design);
    const owner = design === null ? 'class' : 'own';
    steps.push({
      key: 'comparison',
      entrance: 'step',
      heading: best.text,
      figure: boardFigure(ComparisonBoard, { comparison, costs, design: design ?? trip.design, owner }),
      notes: [
        plain(best.detail),
        plain(score.detail),
        ...(design === null ? [] : [ownNote(score.text)]),
        { kind: 'takeaway', text: t('takeaway') },
      ],
    });
    outcome.push(plain(`${best.text} ${best.detail}`));
  }
  return { steps, outcome };
};
