import { lookUp } from '#shared/base/table.ts';
import { locationOf } from '#shared/classroom/recording-id.ts';
import { optionAt, optionsOf } from '#shared/teaching/questions/answers.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { answerIn, listedCase, type ListedCase } from '#shared/teaching/questions/case-votes.ts';
import type { CorrectedKey, JudgedQuestion } from '#shared/teaching/questions/corrected-key.ts';
import { judgedQuestion } from '#shared/teaching/questions/judged-question.ts';
import {
  allGrades,
  countsOf,
  describeQuestion,
  findingsOf,
  gradeFor,
  finalVotes,
  mistakeIn,
  phrasesOf,
  predictionFacts,
} from '#shared/teaching/questions/question-results.ts';
import { listedQuestion, votedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import { inScope } from '#shared/text/scope.ts';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { answerKeyOf, isKeyShown, isVoteOpen, rightAnswersOf } from '../state/marks/answer-key.ts';
import { resultOf } from '../state/marks/cells.ts';
import type { Column } from '../state/marks/columns.ts';
import { correctedKeyOf, type Marking } from '../state/marks/marking.ts';
import type { Answers } from '../state/marks/question-answers.ts';
import { identityOfRow, studentRowsOf } from '../state/marks/rows.ts';
import type { Roster } from '../state/roster.ts';
import type { MarkSources } from './marks/marks-table.ts';
import { mayShowMark, ownRowOf } from './marks/row-views.ts';

/** Who is requesting a class's past questions: anyone with the code, one of its students, or the instructor. */
export type Requester =
  | { readonly is: 'anybody' }
  | { readonly is: 'student'; readonly person: PersonId }
  | { readonly is: 'instructor'; readonly names: boolean };

/** `seen`: the records whose answers a student may read. `columns`: of the class's marks, by number. */
type Reader = {
  readonly requester: Requester;
  readonly seen: readonly PersonId[];
  readonly columns: ReadonlyMap<number, Column>;
};

/**
 * What a class was asked, and what came true. Students see their own answers, and only the instructor sees those of
 * others. Questions that are still open are left out, and so are cases whose answer the class may not see.
 */
export function pastQuestions(
  sources: MarkSources,
  requester: Requester,
  isWanted: (asked: AskedQuestion) => boolean = () => true,
): PastQuestion[] {
  const { columns, seen } = ownRowOf(sources, requester.is === 'student' ? requester.person : null);
  const reader = { requester, seen, columns: new Map(columns.map((column) => [column.number, column])) };
  return sources.questions.current.asked.flatMap((record, i) =>
    isWanted(record) ? (pastQuestion(record, i + 1, reader, sources) ?? []) : [],
  );
}

function pastQuestion(
  record: AskedQuestion,
  number: number,
  { requester, seen, columns }: Reader,
  { questions, roster, history, marking }: MarkSources,
): PastQuestion | null {
  const { practice, repeats } = record;
  const column = columns.get(number);
  const showsMark = column !== undefined && mayShowMark(column);
  const own = column?.answers.of(seen) ?? null;
  const listed = listedCase(record);
  const stored = listed?.asked ?? record;
  const isStudent = requester.is === 'student';
  const asked = isStudent ? markedQuestion(stored, own) : listedQuestion(stored);
  const isDecided = Object.keys(asked.grades).length > 0;
  const isInOwnRow = isStudent && (own !== null || column?.isCounted === true);
  if (practice !== undefined && record.is !== 'graded' && !showsMark) return null;
  const isListed = requester.is === 'instructor' || isDecided || showsMark || isInOwnRow;
  if (isVoteOpen(asked, history.all) || !isListed) return null;

  // A question that is asked again is worded like the first time.
  const original = questions.current.asked[repeats ?? -1];
  const answering = own && seen.findLast((person) => column?.answers.of([person])?.last === own.last);
  const clusters = isStudent ? clustersOf(asked, answering ?? requester.person, column, roster) : [];
  const { question } = asked;
  const key = showsMark ? markedKeyOf(column, listed) : undefined;
  const hasResult = showsMark || asked.is === 'revealed' || asked.is === 'graded';
  const judged = hasResult ? judgedQuestion(asked, key, original) : asked;
  const grades = isStudent ? [gradeFor(judged, clusters)] : allGrades(judged);
  const source = original ?? asked;
  const sourceGrades = original !== undefined && isDecided ? allGrades(original) : grades;
  const prediction = predictionFacts(source, sourceGrades);
  const phrases = phrasesOf(source, sourceGrades);
  const textScope = history.textScopeOf(source.role?.act);
  const isRight =
    showsMark && repeats === undefined && question.goal === undefined ? (own?.last.isRight ?? null) : null;
  const lastVote = isRight === false ? (own?.last.vote ?? null) : null;
  const mistake = inScope(textScope, () => mistakeIn(asked, lastVote, clusters));
  const findings = inScope(textScope, () => findingsOf(judged, grades));
  const { labels = {} } = history.positionOf(asked.role?.act ?? 0)?.lesson.words ?? {};
  const byName = findings.by === null ? undefined : lookUp(labels, findings.by.node);
  const sourceText = asked === stored ? history.sourceTextOf(asked) : question.text;
  return {
    number,
    act: actOf(asked, history),
    lesson: question.lesson ?? null,
    lessonTitle: history.lessonOf(asked.role?.act)?.title ?? null,
    ...textScope,
    ...(sourceText !== question.text && { sourceText }),
    ...(column !== undefined && isSuperseded(column, seen, columns) && { isSuperseded: true }),
    ...describeQuestion(judged),
    unit: question.number?.unit ?? '',
    ...findings,
    ...(byName !== undefined && { byName }),
    ...(prediction === null ? {} : { prediction }),
    ...(phrases !== null && { phrases }),
    ...(question.topic?.kind === 'canvas-vote' && { about: question.topic.about }),
    ...(practice &&
      listed && {
        practice: {
          practiceCase: practice.practiceCase,
          answers: listed.votes.map((vote) => [...answerIn(practice, vote)]),
        },
      }),
    ...(repeats !== undefined && { repeats: repeats + 1 }),
    mine: isStudent ? ownVotesOf(asked, own, listed) : null,
    isRight,
    ...(mistake !== null && { mistake }),
    votes: requester.is === 'instructor' ? votesOf(judged, roster, marking.current, requester.names) : null,
  };
}

/** A goal, unless the student has missed it and answered the prediction that it replaced in a stored class. */
function markedQuestion(asked: AskedQuestion, own: Answers | null): AskedQuestion {
  return own === null || own.last.vote === null ? asked : votedQuestion(asked);
}

/** The clusters whose grades count for a student: none, if they were not there for a goal. */
function clustersOf(
  { question }: AskedQuestion,
  person: PersonId,
  column: Column | undefined,
  roster: Roster,
): string[] {
  return question.goal === undefined
    ? roster.clustersOf(person)
    : (column?.answers.clustersAtGoal(person) ?? []);
}

/** A repeated question still counts for a student whose mark its last attempt carries. */
function isSuperseded(
  { number, repeatedBy }: Column,
  seen: Reader['seen'],
  columns: Reader['columns'],
): boolean {
  const last = columns.get(repeatedBy ?? 0);
  return last !== undefined && resultOf(last, seen)?.attempt.number !== number;
}

/** The key of a question that the teacher has corrected, or counted although it was never revealed. */
function markedKeyOf({ asked, correction }: Column, listed: ListedCase | null): CorrectedKey | undefined {
  if (asked.question.goal !== undefined) return undefined;
  const unshown = isKeyShown(asked)
    ? undefined
    : { right: rightAnswersOf(asked), within: asked.question.number?.within };
  const key = correctedKeyOf(correction) ?? unshown;
  if (key === undefined || listed === null) return key;
  // A case is listed as a choice between the answers that were given.
  return { right: key.right.map((vote) => listed.votes.indexOf(vote)).filter((place) => place >= 0) };
}

/** A poll can outlast the act in which it was asked, and be decided in the next. */
function actOf({ grades, askedAt, role }: AskedQuestion, history: MarkSources['history']): number {
  const clusters =
    role === null ? Object.keys({ ...grades, ...askedAt }) : history.all[role.act - 1]?.clusters;
  return locationOf(clusters?.[0] ?? '').act;
}

/** A student's answer in each vote. Of the answer to an exercise, only the choice is reported. */
function ownVotesOf(asked: AskedQuestion, own: Answers | null, listed: ListedCase | null): (number | null)[] {
  const answers = [own?.first.round === 0 ? own.first : undefined, own?.last];
  return asked.votes.map((_, round) => {
    const vote = answers[round]?.vote ?? null;
    if (vote === null) return null;
    if (listed !== null) return listed.votes.indexOf(vote);
    return asked.exercise === undefined ? vote : optionAt(asked.question, vote);
  });
}

function votesOf(
  asked: JudgedQuestion,
  roster: Roster,
  marking: Marking,
  withNames: boolean,
): NonNullable<PastQuestion['votes']> {
  const { question, correctedKey } = asked;
  const votes = roster.countedVotes(asked);
  const counts = countsOf(question, votes);
  const key = isKeyShown(asked) || correctedKey !== undefined ? answerKeyOf(asked, correctedKey) : null;
  return finalVotes(votes).map((round, i) => {
    const answers = Object.entries(round);
    const marks = answers.flatMap(([person, vote]) => key?.(vote, () => roster.clustersOf(person)) ?? []);
    const namesAt = (place: number): string[] =>
      answers
        .filter(([, answer]) => optionAt(question, answer) === place)
        .map(([person]) => nameOf(person, roster, marking))
        .filter((name) => name !== '');
    const names = withNames ? optionsOf(question).map((_, place) => namesAt(place)) : null;
    return { counts: counts[i] ?? [], right: marks.filter(Boolean).length, graded: marks.length, names };
  });
}

/** A record that the teacher has combined or confirmed goes by the name of its row. Empty once it is erased. */
function nameOf(person: PersonId, roster: Roster, marking: Marking): string {
  const row = studentRowsOf(roster, marking).byRecord.get(person);
  return row?.trusted.includes(person) === true
    ? identityOfRow(row, roster).name
    : (roster.nameOf(person) ?? '');
}
