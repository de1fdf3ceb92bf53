import { hasError } from '../../../../shared/canvas/strokes.ts';
import type { OwnPart, Round, RoundChapter } from '../../../../shared/story/model.ts';
import { byStatus } from '../../diagrams/canvas/marks.ts';
import { formatList } from '../../text/lists.ts';
import { headlineText } from '../canvas/headline-text.ts';
import { t as mergeText } from '../canvas/merge/messages.ts';
import { t as canvasText } from '../canvas/messages.ts';
import { statusText, verdictOn } from '../canvas/own-result/result-text.ts';
import { t } from './messages.ts';
import { ANSWERS_DURING_CUT, answerDuringCut, sidesOf, strokesOf } from './round-pictures.ts';
import { plain, type Note, type Question, type Section, type Step } from './step.ts';

/** A round: the prediction, the painting during the cut, the result, and the merge if there was one. */
export function roundSteps(
  { round }: RoundChapter,
  own: OwnPart | null,
  questions: readonly Question[],
): Pick<Section, 'steps' | 'outcome'> {
  if (round === null) return { steps: [], outcome: [] };
  const prediction = questions.findLast((question) => question.prediction !== undefined);
  const mergeVotes = questions.filter(({ about }) => about === 'merge-rule');
  const others = questions.filter(
    (one) => one !== prediction && (round.merge === null || !mergeVotes.includes(one)),
  );
  const { text, detail } = headlineText(round.verdict);
  return {
    steps: [
      ...(prediction === undefined ? [] : [predictionStep(prediction)]),
      cutStep(round, own),
      ...resultSteps(round, own, prediction, others),
      ...mergeSteps(round, own, mergeVotes),
    ],
    outcome: [
      ...(own?.strokes === undefined ? [] : [{ kind: 'own', text: verdictOn(own.strokes).text } as const]),
      plain(own === null ? `${text} ${detail}` : t.parts('result.class', { text })),
    ],
  };
}

export function predictionStep(question: Question): Step {
  return {
    key: 'question',
    entrance: 'question',
    heading: question.text,
    isQuoted: question.rule.length === 0,
    lang: question.lang,
    figure: { kind: 'votes', question, showsAnswer: false },
    notes: question.rule.length === 0 ? [] : [plain(question.rule.join(' '))],
  };
}

function cutStep(round: Round, own: OwnPart | null): Step {
  const { cut, paintedAt } = round;
  const sides = sidesOf(round);
  const strokes = strokesOf(round);
  const answersIn = (side: string): string[] =>
    strokes.filter(({ group }) => group === side).map(answerDuringCut);
  const blocked = sides.filter((side) => answersIn(side).length > 0 && !answersIn(side).includes('yours'));
  const isServed =
    sides.length > 1 && sides.every((side) => answersIn(side).includes('yours')) && !strokes.some(hasError);
  const [left = '', right = ''] = cut.sides;
  const [way = null] = cut.sides.length === 2 ? cut.openWays : [];
  const oneWay = way === 'right' ? { listener: left, speaker: right } : { listener: right, speaker: left };
  return {
    key: 'cut',
    entrance: 'cut',
    heading:
      blocked.length > 0
        ? t('cut.blocked', { blocked: formatList(blocked) })
        : t(isServed ? 'cut.confirmed' : 'cut.heading'),
    figure: { kind: 'cut', round, own },
    notes: [
      ...ownCutNotes(round, own),
      ...(way === null ? [] : [plain(canvasText('oneWay', oneWay))]),
      ...(sides.length === 0 && cut.sides.length > 1
        ? [plain(t('cut.sides', { sides: formatList(cut.sides) }))]
        : []),
    ],
    at: paintedAt,
  };
}

function ownCutNotes(round: Round, own: OwnPart | null): Note[] {
  if (own === null) return [];
  const { node, strokes = [] } = own;
  const group = round.strokes[strokes[0]?.index ?? -1]?.[1];
  if (group === undefined) return [{ kind: 'own', text: t.parts('idle', { node }) }];
  const told = ANSWERS_DURING_CUT.flatMap((answer): Note[] => {
    const count = strokes.filter((stroke) => answerDuringCut(stroke) === answer).length;
    return count === 0 ? [] : [{ kind: 'own', mark: answer, text: t(`cut.told.${answer}`, { count }) }];
  });
  const text = round.isHidden
    ? t.parts('cut.youHidden', { group, node })
    : t.parts('cut.you', { group, node, count: strokes.length });
  return [{ kind: 'own', text }, ...told];
}

/** What became of the strokes, and then how the prediction fared. The takeaway ends whichever comes last. */
function resultSteps(
  round: Round,
  own: OwnPart | null,
  prediction: Question | undefined,
  others: readonly Question[],
): Step[] {
  const headline = headlineText(round.verdict);
  const strokes = own?.strokes ?? [];
  const verdict = strokes.length === 0 ? headline : verdictOn(strokes);
  const result: Step = {
    key: 'result',
    entrance: 'heal',
    label: t('result.label'),
    heading: verdict.text,
    tone: verdict.tone,
    figure: { kind: 'result', round, own },
    notes: [
      ...byStatus(strokes).map(({ status, strokes: alike }): Note => {
        return { kind: 'own', mark: status, text: statusText(status, alike) };
      }),
      plain(
        strokes.length === 0
          ? headline.detail
          : t.parts('result.class', { text: `${headline.text} ${headline.detail}` }),
      ),
    ],
    at: round.revealedAt,
  };
  const last = prediction === undefined ? result : { ...answerStep(prediction), at: round.revealedAt };
  const sacrifice = SACRIFICES[round.verdict.kind];
  const takeaway: Note[] =
    sacrifice === null ? [] : [{ kind: 'takeaway', text: t.parts(`takeaway.${sacrifice}`) }];
  return [
    ...(last === result ? [] : [result]),
    { ...last, notes: [...last.notes, ...takeaway], questions: others },
  ];
}

/** As the wall's term names it. */
const SACRIFICES = {
  'nobody-painted': null,
  'no-harm': null,
  disputed: 'consistency',
  lost: 'consistency',
  unsettled: 'consistency',
  errors: 'availability',
  waited: 'availability',
} as const satisfies Record<Round['verdict']['kind'], string | null>;

function answerStep(question: Question): Step {
  const { isRight, why, votes } = question;
  const { right = 0, graded: voters = 0 } = votes?.at(-1) ?? {};
  const classHeading = voters === 0 ? t('prediction.unmarked') : t('prediction.class', { right, voters });
  return {
    key: 'answer',
    entrance: 'answer',
    heading: isRight === null ? classHeading : t(isRight ? 'prediction.right' : 'prediction.wrong'),
    tone: isRight === true ? 'ok' : 'plain',
    figure: { kind: 'votes', question, showsAnswer: true },
    notes: why === null ? [] : [plain(why)],
  };
}

function mergeSteps(round: Round, own: OwnPart | null, questions: readonly Question[]): Step[] {
  if (round.merge === null) return [];
  const { at, cellsLeft: cells, brokenPromises: promises, pairs, ruling } = round.merge;
  const cost = own?.merge;
  const notes: (Note | null)[] = [
    cost?.pair == null ? null : { kind: 'own', text: t(`merge.pair.${cost.pair}`) },
    cost === undefined || cost.kept + cost.lost + cost.open === 0
      ? null
      : { kind: 'own', text: t('merge.own', cost) },
    pairs && plain(t('merge.pairs', pairs)),
    ruling &&
      plain(
        t('merge.rule', {
          rule: mergeText(`ruling.${ruling.rule}`),
          basis: mergeText(`basis.${ruling.basis}`),
        }),
      ),
    { kind: 'takeaway', text: mergeText('merged.why') },
  ];
  return [
    {
      key: 'merge',
      entrance: 'merge',
      heading: cells === 0 ? mergeText('merged', { promises }) : mergeText('left', { cells }),
      figure: { kind: 'merge', round, own },
      notes: notes.filter((note) => note !== null),
      questions,
      at,
    },
  ];
}
