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
import type { CaseView, QuestionPicture, RepeatView } from '#shared/wire/quiz.ts';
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
  const pointFor = pointRuleOf(stored.marking.current, { index, asked });
  const markOf = liveMarksOf(stored, { index, asked });
  const isGraded = asked.is === 'graded';
  const common: CaseView = {
    number: index + 1,
    vote: asked.votes.length === 1 ? 1 : 2,
    is: asked.is === 'revealed' ? 'closed' : asked.is,
    practiceCase: practice.practiceCase,
    mine: null,
    ...(pointFor !== null && { pointFor }),
    answered: null,
    key: isGraded ? answerIn(practice, key) : null,
    tallies: null,
  };
  const byId = new Map<string, Message>();

  function studentMessage(person: PersonId): Message {
    const [vote, mark] = [answerOf(asked, person), markOf(person)];
    const id = [index, common.vote, common.is, pointFor, vote, mark].join();
    const known = byId.get(id);
    if (known !== undefined) return known;
    const view = { ...common, mine: vote === null ? null : answerIn(practice, vote), ...(mark && { mark }) };
    const message = sharedMessage('case', { case: view }, id);
    byId.set(id, message);
    return message;
  }

  return (viewer) => {
    if (viewer.role === 'student') return studentMessage(viewer.person);
    const { votes, count, of } = turnout(asked, stored.roster);
    const seesAnswer = isGraded || viewer.role === 'instructor';
    const answer = seesAnswer && { key: answerIn(practice, key), tallies: talliesOf(practice, key, votes) };
    return sharedMessage('case', { case: { ...common, answered: { count, of }, ...answer } });
  };
}

/** For a poll with a key, and for a repeated question. */
export function quizMessages(
  { index, asked, key }: Shown,
  stored: Sections,
  pictureOf: (index: number) => QuestionPicture,
): MessageFor {
  const { repeats } = asked;
  const corrected = stored.marking.current.questions[index + 1]?.right ?? [key];
  const right = corrected.includes(key) ? key : (corrected[0] ?? key);

  function messageOf(seesAnswer: boolean): Message {
    const repeat =
      repeats === undefined ? null : repeatView(repeats, asked, stored, pictureOf(repeats), seesAnswer);
    const quiz = { key: seesAnswer ? right : null, repeat };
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
