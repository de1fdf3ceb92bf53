import { joinSentences } from '#shared/text/lists.ts';
import { reasonNotes } from './node-notes.ts';
import type { FreePlayChapter, Moment, OwnPart } from '#shared/story/model.ts';
import { namedWrites, type Writes } from '#shared/wire/act-result.ts';
import { findingMapOf } from '#client/src/diagrams/map/map-view.ts';
import { factText, phaseTitle } from '#client/src/text/narrative/fact-text.ts';
import { operationText, outcomeText } from '#client/src/text/operations.ts';
import { t } from './messages.ts';
import { plain, type QuotedScope, type Note, type Question, type Section, type StoryStep } from './step.ts';
import { guaranteeLines, truthText, verdictHeadline } from '../boards/plain/verdict-text.ts';

type Steps = Pick<Section, 'steps' | 'outcome'>;

/** Free play: the narrator's turns, and what the system kept and paid. */
export function freePlaySteps(
  chapter: FreePlayChapter,
  own: OwnPart | null,
  questions: readonly Question[],
): Steps {
  const { moments, tradeOff, totals, verdicts = [] } = chapter;
  const lines =
    verdicts.length > 0
      ? verdicts.map(verdictHeadline).map(({ text, detail }) => [`${text} `, detail])
      : (tradeOff === null ? [] : guaranteeLines(tradeOff)).map(({ title, evidence }) => [
          `${title}. `,
          evidence,
        ]);
  const guarantees = lines.map((line): Note => ({
    kind: 'takeaway',
    text: line.map((text, i) => ({ text, isBold: i === 0, isName: false })),
  }));
  const outcome = [...guarantees, ...(totals === null ? [] : [plain(totalsText(totals))])];
  const result: StoryStep = {
    key: 'result',
    entrance: 'result',
    heading: t('freePlay.result'),
    map: findingMapOf(verdicts.at(-1)?.finding),
    notes: [...outcome, ...reasonNotes(own?.reasons), ...requestNotes(own)],
    questions,
    hasOwnResult: true,
    at: moments.at(-1)?.at,
  };
  const isEmpty = result.notes.length + questions.length === 0;
  return { steps: [...momentSteps(moments, own), ...(isEmpty ? [] : [result])], outcome };
}

/** `textScope`: of a lesson's scenes. */
export function momentSteps(
  moments: readonly Moment[],
  own: OwnPart | null,
  textScope?: QuotedScope,
): StoryStep[] {
  return moments.map((moment, i): StoryStep => {
    const seat: Note[] =
      i === 0 && own !== null ? [{ kind: 'own', text: t.parts('seat', { node: own.node }) }] : [];
    const common = {
      key: `moment-${i + 1}`,
      entrance: 'step',
      figure: { kind: 'moment', moment, textScope },
      at: moment.at,
    } as const;
    if (moment.kind === 'fact')
      return { ...common, heading: phaseTitle(moment.phase), notes: [plain(factText(moment.fact)), ...seat] };
    const outcome: Note[] =
      moment.outcome === null ? [] : [{ kind: 'takeaway', text: moment.outcome, textScope }];
    return { ...common, heading: moment.caption, isQuoted: true, textScope, notes: [...outcome, ...seat] };
  });
}

function totalsText({ writes, conflicts, clusters }: NonNullable<FreePlayChapter['totals']>): string {
  return joinSentences(
    writesText(writes),
    ...(conflicts > 0 ? [t('freePlay.conflicts', { count: conflicts })] : []),
    ...(clusters > 1 ? [t('freePlay.clusters', { count: clusters })] : []),
  );
}

function writesText(writes: Writes): string {
  const counts = namedWrites(writes);
  const errors = counts.refused + counts.unanswered;
  if (counts.ok + errors === 0) return t('freePlay.noWrites');
  const isSplitKnown = writes.abandoned !== undefined || writes.fail === 0;
  return isSplitKnown ? t('freePlay.writes', counts) : t('freePlay.writes.unsplit', { ...counts, errors });
}

function requestNotes(own: OwnPart | null): Note[] {
  if (own?.requests === undefined || own.requests.length === 0) return [];
  const lines = own.requests.map(
    ({ operation, ...truth }) =>
      `${operationText(operation)}: ${outcomeText(operation)}. ${truthText(operation, truth)}`,
  );
  return [t.parts('freePlay.requests', { node: own.node }), ...lines].map((text) => ({ kind: 'own', text }));
}
