import { hasError } from '#shared/boards/canvas/strokes.ts';
import type { OwnPart, StoryRound, RoundChapter } from '#shared/story/model.ts';
import { byStatus } from '#client/src/diagrams/canvas/marks.ts';
import { strokesOf } from '#client/src/diagrams/canvas/stored-marks.ts';
import { findingMapOf } from '#client/src/diagrams/map/map-view.ts';
import { shortTitle } from '#client/src/text/format.ts';
import { formatList, joinSentences } from '#shared/text/lists.ts';
import { t as mergeText } from '../boards/canvas/merge/messages.ts';
import { statusText, verdictOn } from '../boards/canvas/own-result/result-text.ts';
import { t as canvasText } from '../boards/canvas/verdict/messages.ts';
import { verdictText } from '../boards/canvas/verdict/verdict-text.ts';
import { withAnswer } from '../boards/canvas/prediction/texts.ts';
import { whatIfResultText } from '../boards/canvas/what-if/result-text.ts';
import { t } from './messages.ts';
import { remarksOn } from './own-marks.ts';
import { roleNotes, whyNotes } from './node-notes.ts';
import { ANSWERS_DURING_CUT, answerDuringCut, isTorn, sidesOf } from './round-pictures.ts';
import { plain, type Note, type Question, type Section, type StoryStep } from './step.ts';
import { planSteps, taskNotes } from './task-steps.ts';
import { whatIfStep } from './what-if-steps.ts';

/** A round: the painting during the cut, the result, how the prediction fared, and any merge or switching off. */
export function roundSteps(
  chapter: RoundChapter,
  own: OwnPart | null,
  questions: readonly Question[],
): Pick<Section, 'steps' | 'outcome'> {
  const { round } = chapter;
  if (chapter.isLeftInCut === true) return leftInCutSteps(chapter, own, questions);
  if (round === null) return { steps: dropOutSteps(chapter, own, questions), outcome: [] };
  const prediction = questions.findLast((question) => question.prediction !== undefined);
  const mergeVotes = questions.filter(({ about }) => about === 'merge-rule');
  const others = questions.filter(
    (one) => one !== prediction && (round.merge === null || !mergeVotes.includes(one)),
  );
  const { text, detail } =
    chapter.whatIf?.result?.isAsExpected === true
      ? whatIfResultText(chapter.whatIf.id, chapter.whatIf.result).headline
      : verdictText(round.verdict, round.finding);
  const result = resultStep(chapter, round, own);
  const whatIf = whatIfStep(chapter);
  const answer = prediction && { ...answerStep(withWhatIfAnswer(prediction, chapter)), at: round.revealedAt };
  const [last = result, ...earlier] = [answer, whatIf, result].filter((step) => step != null);
  // A what-if has a takeaway of its own.
  const takeaway = whatIf === null ? takeawayNotes(round) : [];
  return {
    steps: [
      cutStep(chapter, round, own, prediction?.rule ?? []),
      ...earlier.toReversed(),
      { ...last, notes: [...last.notes, ...takeaway], questions: others },
      ...planSteps(chapter, own),
      ...mergeSteps(round, own, mergeVotes),
      ...dropOutSteps(chapter, own, []),
    ],
    outcome: [
      ...(own?.strokes === undefined ? [] : [{ kind: 'own', text: verdictOn(own.strokes).text } as const]),
      plain(own === null ? `${text} ${detail}` : t.parts('result.class', { text: `${text} ${detail}` })),
    ],
  };
}

/** Nothing was healed or revealed, so the story tells only the cut. */
function leftInCutSteps(
  chapter: RoundChapter,
  own: OwnPart | null,
  questions: readonly Question[],
): Pick<Section, 'steps' | 'outcome'> {
  const { round } = chapter;
  const stopped: StoryStep = {
    key: 'stopped',
    entrance: 'step',
    heading: t('leftInCut'),
    notes: [plain(t('leftInCut.detail'))],
    questions,
    at: round?.revealedAt,
  };
  const cut = round === null ? [] : [cutStep(chapter, round, own, [])];
  return { steps: [...cut, stopped, ...dropOutSteps(chapter, own, [])], outcome: [plain(t('leftInCut'))] };
}

function withWhatIfAnswer(question: Question, { whatIf }: RoundChapter): Question {
  return whatIf === undefined
    ? question
    : withAnswer(question, question.mine?.at(-1) ?? null, whatIf.result?.answer ?? null);
}

function cutStep(
  chapter: RoundChapter,
  round: StoryRound,
  own: OwnPart | null,
  rule: readonly string[],
): StoryStep {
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
    label:
      chapter.setup === 'split-brain' || chapter.setup === 'merge' || chapter.setup === 'regions-failover'
        ? t(`system.${chapter.setup}`)
        : t('system', { system: shortTitle(chapter.system) }),
    heading:
      round.finding?.partition === null
        ? t('cut.crashes')
        : blocked.length > 0
          ? t('cut.blocked', { blocked: formatList(blocked) })
          : t(isServed ? 'cut.confirmed' : 'cut.heading'),
    figure: { kind: 'cut', round, own },
    map: isTorn(round) ? null : findingMapOf(round.finding),
    notes: [
      ...taskNotes(chapter),
      ...(own === null ? [] : ownCutNotes(round, own, roleNotes(chapter, own))),
      ...ruleNotes(chapter, own, rule),
      ...(way === null ? [] : [plain(canvasText('oneWay', oneWay))]),
      ...(sides.length === 0 && cut.sides.length > 1
        ? [plain(t('cut.sides', { sides: formatList(cut.sides) }))]
        : []),
    ],
    at: paintedAt,
  };
}

/** How the system answers a stroke. In the ready rounds, a student learns that from their own node. */
function ruleNotes({ setup }: RoundChapter, own: OwnPart | null, rule: readonly string[]): Note[] {
  if (setup === 'quorum-loss') return [plain(t.parts('cut.quorum'))];
  return rule.length === 0 || (setup !== null && own !== null) ? [] : [plain(joinSentences(...rule))];
}

function ownCutNotes(round: StoryRound, own: OwnPart, role: readonly Note[]): Note[] {
  const { node, strokes = [] } = own;
  const group = round.strokes[strokes[0]?.index ?? -1]?.[1];
  if (group === undefined) return [{ kind: 'own', text: t.parts('idle', { node }) }, ...role];
  const told = ANSWERS_DURING_CUT.flatMap((answer): Note[] => {
    const count = strokes.filter((stroke) => answerDuringCut(stroke) === answer).length;
    return count === 0 ? [] : [{ kind: 'own', mark: answer, text: t(`cut.told.${answer}`, { count }) }];
  });
  const text = round.isHidden
    ? t.parts('cut.youHidden', { group, node })
    : t.parts('cut.you', { group, node, count: strokes.length });
  return [{ kind: 'own', text }, ...role, ...told];
}

/** What became of the strokes, and why. */
function resultStep(chapter: RoundChapter, round: StoryRound, own: OwnPart | null): StoryStep {
  const headline = verdictText(round.verdict, round.finding);
  const strokes = own?.strokes ?? [];
  const verdict = strokes.length === 0 ? headline : verdictOn(strokes);
  const statuses = byStatus(strokes);
  const addsToHeading = statuses.length > 1 || strokes.some(({ rival }) => rival !== null);
  return {
    key: 'result',
    entrance: 'heal',
    ...(round.finding?.partition !== null && { label: t('result.label') }),
    heading: verdict.text,
    tone: verdict.tone,
    ...(strokes.length === 0 && { term: headline.term }),
    figure: { kind: 'result', round, own },
    notes: [
      ...(addsToHeading ? statuses : []).map(({ status, strokes: alike }): Note => {
        return { kind: 'own', mark: status, text: statusText(status, alike) };
      }),
      ...(own === null ? [] : whyNotes(chapter, own)),
      plain(
        strokes.length === 0
          ? headline.detail
          : t.parts('result.class', { text: `${headline.text} ${headline.detail}` }),
      ),
    ],
    hasOwnResult: true,
    at: round.revealedAt,
  };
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
} as const satisfies Record<StoryRound['verdict']['kind'], string | null>;

function takeawayNotes({ verdict, finding }: StoryRound): Note[] {
  const isBlameless = finding?.harmed.cuts === 0 && finding.harmed.crashes + finding.harmed.neither > 0;
  const sacrifice = isBlameless ? null : SACRIFICES[verdict.kind];
  return sacrifice === null ? [] : [{ kind: 'takeaway', text: t.parts(`takeaway.${sacrifice}`) }];
}

/** The prediction with its votes and its answer. A student whose answer was marked has just read the reason. */
function answerStep(question: Question): StoryStep {
  const { text, rule, textScope, isRight, why, mark } = question;
  const remarks = mark === undefined ? [] : remarksOn(mark);
  return {
    key: 'answer',
    entrance: 'answer',
    label: t(isRight === null ? 'prediction.unmarked' : isRight ? 'prediction.right' : 'prediction.wrong'),
    heading: text,
    isQuoted: rule.length === 0,
    textScope,
    figure: { kind: 'votes', question, showsAnswer: true },
    notes: [...(why === null || isRight !== null ? [] : [why]), ...remarks].map(plain),
  };
}

function dropOutSteps(
  { dropOut }: RoundChapter,
  own: OwnPart | null,
  questions: readonly Question[],
): StoryStep[] {
  if (dropOut === undefined) return [];
  const { total, needed, fewestOn, switchedOff } = dropOut;
  const ownNotes: Note[] =
    own === null
      ? []
      : [{ kind: 'own', text: t(switchedOff.includes(own.node) ? 'dropOut.off' : 'dropOut.on') }];
  return [
    {
      key: 'drop-out',
      entrance: 'dropOut',
      label: t('dropOut.label'),
      heading: t(fewestOn < needed ? 'dropOut.stopped' : 'dropOut.continued', { fewestOn, total }),
      notes: [...ownNotes, plain(t('dropOut.why', { needed }))],
      questions,
    },
  ];
}

function mergeSteps(round: StoryRound, own: OwnPart | null, questions: readonly Question[]): StoryStep[] {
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
        t(cells === 0 ? 'merge.rule' : 'merge.ruleUnfinished', { rule: mergeText(`ruling.${ruling.rule}`) }),
      ),
    ruling === null || ruling.basis === 'most-votes' ? null : plain(mergeText(`basis.${ruling.basis}`)),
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
