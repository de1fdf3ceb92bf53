import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { answerOf } from '#shared/teaching/questions/question-results.ts';
import { votedQuestion, withReplaced } from '#shared/teaching/questions/replaced-prediction.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { ClassroomState, Student } from './classroom-state.ts';
import { isDecidedAbout, withoutRecords } from './marks/marking.ts';
import { eraseAttendance } from './meetings/meeting-log.ts';
import { participantsOf } from './participants.ts';

/** At the limit, further departures are not recorded, so joining over and over cannot push out anybody's marks. */
export const FORMER_MAX = 10_000;

/** Takes a student out of the class. Their name and ID are kept only if they took part in a question or a round, have a link to their story, or are named in a correction. */
export function withdrawStudent(state: ClassroomState, person: PersonId): ClassroomState {
  const student = state.students.get(person);
  if (student === undefined) return state;
  const { asked } = state.questions;
  const { name, studentId, places, storyKey, questionsBefore, sameAs, isReturning } = student;
  const isKept =
    storyKey !== undefined ||
    (state.marking !== null && isDecidedAbout(state.marking, person)) ||
    asked.some((one) => tookPart(one, person, student)) ||
    state.acts.flatMap(participantsOf).some(({ people }) => people.includes(person));
  if (state.former.size >= FORMER_MAX || !isKept) return eraseStudent(state, person);
  const record = {
    name,
    ...(studentId === undefined ? {} : { studentId }),
    ...(storyKey === undefined ? {} : { storyKey }),
    ...(questionsBefore === undefined ? {} : { questionsBefore }),
    ...(sameAs === undefined ? {} : { sameAs }),
    ...(isReturning === undefined ? {} : { isReturning }),
    places,
    questionsAsked: asked.length,
  };
  return {
    ...state,
    students: without(state.students, person),
    former: new Map(state.former).set(person, record),
  };
}

/** Erases a current or former student. Only the totals of closed votes still include them. */
export function eraseStudent(state: ClassroomState, person: PersonId): ClassroomState {
  if (!state.students.has(person) && !state.former.has(person)) return state;
  const isLastRecord = state.students.size + state.former.size === 1;
  return {
    ...eraseAttendance(state, (other) => other === person),
    ...(isLastRecord && { hadStudents: true }),
    students: without(state.students, person),
    former: without(state.former, person),
    marking: withoutRecords(state.marking, (other) => other === person),
    questions: { ...state.questions, asked: state.questions.asked.map((one) => eraseVotes(one, person)) },
  };
}

/** Whether a student has ever joined the class. */
export function wasJoined({ students, former, hadStudents }: ClassroomState): boolean {
  return students.size + former.size > 0 || hadStudents === true;
}

function tookPart(asked: AskedQuestion, person: PersonId, { places }: Student): boolean {
  if (answerOf(votedQuestion(asked), person) !== null) return true;
  const { question, askedAt, grades } = asked;
  return question.goal !== undefined && places.some(({ cluster }) => cluster in askedAt || cluster in grades);
}

function eraseVotes(asked: AskedQuestion, person: PersonId): AskedQuestion {
  if (asked.replaced !== undefined) return withReplaced(asked, eraseVotes(votedQuestion(asked), person));
  const erase = (rounds: AskedQuestion['votes']): AskedQuestion['votes'] =>
    rounds.map((round) => Object.fromEntries(Object.entries(round).filter(([voter]) => voter !== person)));
  const rest = asked.is === 'open' ? { ...asked, votes: erase(asked.votes) } : asked;
  return rest.untallied === undefined ? rest : { ...rest, untallied: erase(rest.untallied) };
}

function without<T>(people: ReadonlyMap<PersonId, T>, person: PersonId): Map<PersonId, T> {
  const rest = new Map(people);
  rest.delete(person);
  return rest;
}
