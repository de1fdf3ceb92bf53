import { isRevealed } from '#shared/round/phases.ts';
import type { Entry, ResultStep } from '#shared/sequence/entries.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { lessonKey, partOfAct } from '../state/class-parts.ts';
import type { Act } from '../state/classroom-state.ts';
import { isLessonFinished } from '../state/plan/act-parts.ts';
import { isOfAct, type StoredEntry, type StoredEntryOf } from '../state/sequence/stored-sequence.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { message, type Message } from './publisher.ts';
import { hasPicture } from './story/chapter-entries.ts';

type Sources = Pick<StoredClassroom, 'sequence' | 'history' | 'questions'>;

/** The class's sequence, for a console. `isEndingShown`: the wall sums up the meeting. */
export function sequenceMessages(stored: Sources, isEndingShown: boolean): Message[] {
  const { entries, lookingAt } = stored.sequence;
  const views = entries.map((entry) => entryViewOf(stored, entry));
  const start = entries.findLastIndex(({ kind }) => kind === 'ending') + 1;
  return [
    message('earlier-meetings', { entries: views.slice(0, start) }),
    message('sequence', {
      entries: views.slice(start),
      present: stored.sequence.present(isEndingShown),
      lookingAt: lookingAt && { entry: lookingAt.entry.id, step: lookingAt.step },
      spoilers: entries.filter((entry) => isSpoiler(stored, entry)).map(({ id }) => id),
    }),
  ];
}

export function entryViewOf(stored: Sources, entry: StoredEntry): Entry {
  const { id, at, row, act: number } = entry;
  const common = { id, at, ...(row !== undefined && { row }) };
  const act = stored.history.all[number - 1] ?? stored.history.current;
  switch (entry.kind) {
    case 'pages':
      return { ...common, kind: 'pages', title: entry.title, pdf: entry.pdf };
    case 'slides':
      return { ...common, kind: 'slides', title: entry.title };
    case 'question': {
      const asked = stored.questions.current.asked[entry.number - 1];
      return {
        ...common,
        kind: 'question',
        number: entry.number,
        text: asked?.question.text ?? '',
        ...(asked?.practice && { skill: asked.practice.practiceCase.skill }),
        ...(entry.pdf && { pdf: entry.pdf }),
      };
    }
    case 'round':
      return {
        ...common,
        kind: 'round',
        act: number,
        setup: act.setup ?? partOfAct(act).setup ?? null,
        ...(act.paintingSteps && { paintingSteps: act.paintingSteps }),
        ...(act.whatIf && { whatIf: act.whatIf.id }),
        ...(act.fiveNodes && { isFiveNodes: true }),
        steps: pictureOf(stored, entry) === undefined ? ['result'] : ['cut', 'result'],
      };
    case 'lesson':
      return {
        ...common,
        kind: 'lesson',
        act: number,
        title: act.lesson?.title ?? '',
        steps: lessonSteps(stored, number),
      };
    case 'comparison':
      return { ...common, kind: 'comparison', act: number };
    case 'ending':
      return { ...common, kind: 'ending' };
  }
}

/** The number of the picture with which an entry on the canvas has come to its result. */
export function pictureOf({ sequence, history }: Sources, entry: StoredEntryOf<'round'>): number | undefined {
  const { rounds = [] } = history.all[entry.act - 1] ?? {};
  if (rounds.length === 0) return undefined;
  const ofAct = sequence.entries.filter(({ act }) => act === entry.act);
  const isOwn = (picture: number): boolean => hasPicture(entry, picture, ofAct);
  return rounds.findLast(({ picture, result }) => isOwn(picture.number) && (result?.strokes.length ?? 0) > 0)
    ?.picture.number;
}

/** Whether the current round or lesson has yet to show its result. */
export function isActUnfinished({ history }: Pick<Sources, 'history'>): boolean {
  const position = history.positionOf(history.number);
  return position === null
    ? !isRevealed(history.current.round?.phase ?? 'lobby')
    : !isLessonFinished(position);
}

/** While the teacher looks back, phones keep an open vote, and a round, lesson or challenge that students are playing. */
export function arePhonesInUse(stored: Sources): boolean {
  const { history, questions, sequence } = stored;
  const { lesson, round, sittings, challenge } = history.current;
  if (questions.shown?.asked.is === 'open' || challenge) return true;
  const isActOnTop = sequence.actEntry !== undefined && sequence.actEntry.id === sequence.present()?.entry;
  const isBeingPlayed = isActUnfinished(stored) && (lesson !== null || sittings !== undefined);
  return isActOnTop && (isBeingPlayed || round?.phase === 'merge');
}

function lessonSteps({ history }: Sources, act: number): ResultStep[] {
  const position = history.positionOf(act);
  return position === null || isLessonFinished(position) ? ['result', 'takeaway'] : ['result'];
}

function isSpoiler(stored: Sources, entry: StoredEntry): boolean {
  const { history, questions } = stored;
  const shown = questions.shown?.asked;
  const open = shown?.is === 'open' || shown?.is === 'closed' ? shown : undefined;
  const original = questions.current.asked[open?.repeats ?? -1];
  if (entry.kind === 'question') {
    const earlier = questions.current.asked[entry.number - 1];
    return open !== undefined && earlier !== undefined && earlier !== open && asksTheSame(open, earlier);
  }
  const act = history.all[entry.act - 1];
  if (act === undefined || !isOfAct(entry, entry.act)) return false;
  const hasAskedOriginal = act.clusters.some((id) => id in (original?.askedAt ?? {}));
  if (hasAskedOriginal || original?.role?.act === entry.act) return true;
  return act !== history.current && isActUnfinished(stored) && playsTheSame(act, history.current);
}

/** Every case of a skill has the same text. */
function asksTheSame(one: AskedQuestion, other: AskedQuestion): boolean {
  return one.question.text === other.question.text && one.practice?.statement === other.practice?.statement;
}

/** Free play has no answer to give away, and a what-if has one of its own. */
function playsTheSame(one: Act, other: Act): boolean {
  if (one.lesson !== null && other.lesson !== null) return lessonKey(one.lesson) === lessonKey(other.lesson);
  const variantOf = ({ whatIf }: Act): string => whatIf?.id ?? 'again';
  const part = partOfAct(one);
  return part.setup !== undefined && part.id === partOfAct(other).id && variantOf(one) === variantOf(other);
}
