import type { AskedCase } from '#shared/teaching/questions/asked-question.ts';
import { answerIn, talliesOf } from '#shared/teaching/questions/case-votes.ts';
import type { JudgedQuestion } from '#shared/teaching/questions/corrected-key.ts';
import {
  allGrades,
  answerOf,
  countsOf,
  phrasesOf,
  predictionFacts,
} from '#shared/teaching/questions/question-results.ts';
import type { CaseView, QuestionPicture, QuizView, RepeatView } from '#shared/wire/quiz.ts';
import { once } from '#server/base/once.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { turnout } from '../teaching/turnout.ts';
import { liveMarksOf, pointRuleOf, type LiveMarkSources, type ShownQuestion } from './live-marks.ts';
import { sharedMessage, type Message } from './publisher.ts';
import type { Viewer } from './viewer.ts';

type Sections = LiveMarkSources & Pick<StoredClassroom, 'questions' | 'history'>;
type Shown = ShownQuestion & { readonly key: number };
type MessageFor = (viewer: Viewer) => Message;

/** Students with the same answer share one message. Before it is graded, nothing in theirs depends on others. */
export function caseMessages(
  { index, asked, key }: Shown,
  practice: AskedCase,
  stored: Sections,
): MessageFor {
  const markOf = liveMarksOf(stored, { index, asked });
  const common = commonCaseView({ index, asked, key }, practice, stored);
  const byId = new Map<string, Message>();

  function studentMessage(person: PersonId): Message {
    const [vote, mark] = [answerOf(asked, person), markOf(person)];
    const id = [index, common.vote, common.is, common.pointFor, vote, mark].join();
    const known = byId.get(id);
    if (known !== undefined) return known;
    const view = { ...common, mine: vote === null ? null : answerIn(practice, vote), ...(mark && { mark }) };
    const message = sharedMessage('case', { case: view }, id);
    byId.set(id, message);
    return message;
  }

  return (viewer) => {
    if (viewer.role === 'student') return studentMessage(viewer.person);
    const isInstructor = viewer.role === 'instructor';
    return sharedMessage('case', {
      case: watcherCase({ index, asked, key }, practice, stored, isInstructor),
    });
  };
}

/** The instructor sees the answer before the class does. */
export function watcherCase(
  shown: Shown,
  practice: AskedCase,
  stored: Sections,
  isInstructor: boolean,
): CaseView {
  const { asked, key } = shown;
  const { votes, count, of } = turnout(asked, stored.roster);
  const seesAnswer = asked.is === 'graded' || isInstructor;
  const answer = seesAnswer && { key: answerIn(practice, key), tallies: talliesOf(practice, key, votes) };
  return { ...commonCaseView(shown, practice, stored), answered: { count, of }, ...answer };
}

function commonCaseView({ index, asked, key }: Shown, practice: AskedCase, stored: Sections): CaseView {
  const pointFor = pointRuleOf(stored.marking.current, { index, asked });
  return {
    number: index + 1,
    vote: asked.votes.length === 1 ? 1 : 2,
    is: asked.is === 'revealed' ? 'closed' : asked.is,
    practiceCase: practice.practiceCase,
    mine: null,
    ...(pointFor !== null && { pointFor }),
    answered: null,
    key: asked.is === 'graded' ? answerIn(practice, key) : null,
    tallies: null,
  };
}

/** For a poll with a key, and for a repeated question. */
export function quizMessages(
  { index, asked, key }: Shown,
  stored: Sections,
  pictureOf: (index: number) => QuestionPicture,
): MessageFor {
  function messageOf(seesAnswer: boolean): Message {
    const quiz = quizOf({ index, asked, key }, stored, pictureOf(asked.repeats ?? -1), seesAnswer);
    const { repeat } = quiz;
    // A picture is large, and follows from the question.
    return sharedMessage(
      'quiz',
      { question: index + 1, quiz },
      [index, quiz.key, Boolean(repeat?.scene), repeat?.given].join(),
    );
  }

  const [withAnswer, withoutAnswer] = [once(() => messageOf(true)), once(() => messageOf(false))];
  return ({ role }) => (asked.is === 'graded' || role === 'instructor' ? withAnswer() : withoutAnswer());
}

/** `picture`: of the question that it repeats. */
export function quizOf(
  { index, asked, key }: Shown,
  stored: Sections,
  picture: QuestionPicture,
  seesAnswer: boolean,
): QuizView {
  const { repeats } = asked;
  const corrected = stored.marking.current.questions[index + 1]?.right ?? [key];
  const right = corrected.includes(key) ? key : (corrected[0] ?? key);
  const repeat = repeats === undefined ? null : repeatView(repeats, asked, stored, picture, seesAnswer);
  return { key: seesAnswer ? right : null, repeat };
}

function repeatView(
  index: number,
  again: JudgedQuestion,
  { questions, history, roster }: Sections,
  picture: QuestionPicture,
  seesAnswer: boolean,
): RepeatView | null {
  const earlier = questions.current.asked[index];
  if (earlier === undefined) return null;
  const grades = seesAnswer ? allGrades(earlier) : [];
  const [prediction, phrases] = [predictionFacts(earlier, grades), phrasesOf(earlier, grades)];
  return {
    ...picture,
    of: index + 1,
    textScope: history.textScopeOf(earlier.role?.act),
    ...(prediction !== null && { prediction }),
    ...(phrases !== null && { phrases }),
    before: seesAnswer ? (countsOf(again.question, roster.countedVotes(earlier))[0] ?? null) : null,
  };
}
