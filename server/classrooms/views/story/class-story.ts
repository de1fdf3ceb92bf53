import { groupBy } from '#shared/base/group-by.ts';
import { slideAt, slideRangeOf } from '#shared/plans/slide-steps.ts';
import type { ActChapter, Chapter, QuestionChapter, SlidesChapter } from '#shared/story/model.ts';
import { isOwnQuestion } from '#shared/teaching/questions/question-events.ts';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import { isVoteOpen } from '../../state/marks/answer-key.ts';
import type { StoredEntry, StoredEntryOf } from '../../state/sequence/stored-sequence.ts';
import type { StorySources } from '../../teaching/round/act-story.ts';
import { pastQuestions } from '../past-questions.ts';
import { actChaptersOf, areVotesShown } from './act-chapters.ts';
import { isActEntry } from './chapter-entries.ts';

/** A question's entry, or as much of it as is known once the sequence has forgotten it. */
type QuestionPlace = Pick<StoredEntryOf<'question'>, 'act' | 'number' | 'pdf'> & { readonly id?: number };

/** A class's chapters in the order of its sequence, from its file and from what is known of its recordings. */
export function chaptersOf(sources: StorySources): Chapter[] {
  const { stored } = sources;
  const { entries } = stored.sequence;
  const closed = pastQuestions(stored, { is: 'instructor', names: false });
  const ownNumbers = new Set(
    stored.questions.current.asked.flatMap((asked, index) => (isOwnQuestion(asked) ? index + 1 : [])),
  );
  const own = closed.filter((question) => ownNumbers.has(question.number) && areVotesShown(stored, question));
  const listed = new Set(entries.flatMap((entry) => (entry.kind === 'question' ? entry.number : [])));
  const entriesByAct = groupBy(entries, ({ act }) => act);
  const chapterFor = (place: QuestionPlace): QuestionChapter | null => questionChapter(stored, place, own);

  // The sequence never returns to an earlier act, so each act can be told by itself.
  return stored.history.all.flatMap((_, index) => {
    const act = index + 1;
    const askedByAct = closed.filter((question) => question.act === act && !ownNumbers.has(question.number));
    const played = actChaptersOf(sources, act, askedByAct);
    // The sequence forgets its oldest entries, so what has none comes first. Only a comparison ends its act.
    const unlisted = played.filter((chapter) => chapter.entries?.length === 0);
    const unlistedQuestions = own.filter((question) => question.act === act && !listed.has(question.number));
    return [
      ...unlisted.filter(({ kind }) => kind !== 'comparison'),
      ...unlistedQuestions.flatMap(({ number }) => chapterFor({ act, number }) ?? []),
      ...inOrderOf(entriesByAct.get(act) ?? [], played, chapterFor),
      ...unlisted.filter(({ kind }) => kind === 'comparison'),
    ];
  });
}

/** One act's entries as chapters. A chapter with several entries is told at its first. */
function inOrderOf(
  entries: readonly StoredEntry[],
  played: readonly ActChapter[],
  chapterFor: (place: QuestionPlace) => QuestionChapter | null,
): Chapter[] {
  const told: Chapter[] = [];
  let onWall: StoredEntry | undefined;
  for (const entry of entries) {
    if (isActEntry(entry)) told.push(...played.filter((chapter) => chapter.entries?.[0] === entry.id));
    if (entry.kind === 'pages' || entry.kind === 'slides') told.push(slidesChapter(entry));
    if (entry.kind !== 'question') onWall = entry;
    else {
      const [subject, chapter] = [told.at(-1), chapterFor(entry)];
      if (chapter === null) continue;
      // A chapter that spans meetings takes no question in, because each meeting's file must have only its own.
      const isSubjectOnWall = subject?.entries?.length === 1 && subject.entries[0] === onWall?.id;
      if (entry.isAboutAct === true && isSubjectOnWall)
        told[told.length - 1] = withQuestionsOf(chapter, subject);
      else told.push(chapter);
    }
  }
  return told;
}

function withQuestionsOf({ questions }: QuestionChapter, subject: Chapter): Chapter {
  return { ...subject, questions: [...subject.questions, ...questions].sort((a, b) => a.number - b.number) };
}

/** Anybody may read the story, so it has neither the file's name nor its hash. */
function slidesChapter(entry: StoredEntryOf<'pages' | 'slides'>): SlidesChapter {
  const { id, act, title } = entry;
  const slides = entry.kind === 'pages' ? slideRangeOf(entry.pdf) : null;
  return { kind: 'slides', id: `${act}-slides-${id}`, act, entries: [id], title, slides, questions: [] };
}

/** Null while its vote is open. `shown`: the questions whose votes the class has seen. */
function questionChapter(
  { questions, history }: StorySources['stored'],
  { id, act, number, pdf }: QuestionPlace,
  shown: readonly PastQuestion[],
): QuestionChapter | null {
  const asked = questions.current.asked[number - 1];
  if (asked === undefined || isVoteOpen(asked, history.all)) return null;
  return {
    kind: 'question',
    id: `${act}-question-${number}`,
    act,
    entries: id === undefined ? [] : [id],
    number,
    slide: pdf === undefined ? null : slideAt(pdf, pdf.first).number,
    keptPicture: asked.question.keepsPicture === true,
    questions: shown.filter((question) => question.number === number),
  };
}
