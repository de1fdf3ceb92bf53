import type { AskedQuestion, ClusterGrade } from '#shared/teaching/questions/asked-question.ts';
import {
  allGrades,
  answerOf,
  countsOf,
  describeQuestion,
  findingsOf,
  gradeFor,
  isAnswerRight,
  phrasesOf,
  predictionFacts,
} from '#shared/teaching/questions/question-results.ts';
import { predictedPictureOf } from '#shared/teaching/questions/question.ts';
import { markedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { earlierVoteOf } from '../state/own-records.ts';
import type { Roster } from '../state/roster.ts';
import { turnout } from '../teaching/turnout.ts';
import { sharedMessage, type Message } from './publisher.ts';

type QuestionView = NonNullable<ServerPayload<'question'>['question']>;
type Shown = { readonly index: number; readonly asked: AskedQuestion };

/** Students with the same grade and answer share one view, until the question changes. */
const studentViews = new WeakMap<
  AskedQuestion,
  Map<ClusterGrade | undefined, Map<number | null, QuestionView>>
>();

const revealedCounts = new WeakMap<AskedQuestion, number[][]>();

/** Before the reveal, nothing in a student's view depends on others. */
export function studentQuestion(shown: Shown, person: PersonId, roster: Roster): QuestionView {
  const view = sharedStudentView(shown, person, roster);
  // An answer to the first vote does not count in the second.
  const earlier = earlierVoteOf(roster, person, (id) => id in (shown.asked.votes.at(-1) ?? {}));
  return earlier.hasEarlierVote === true && view.mine === null ? { ...view, ...earlier } : view;
}

function sharedStudentView(shown: Shown, person: PersonId, roster: Roster): QuestionView {
  const clusters = roster.clustersOf(person);
  const asked = markedQuestion(shown.asked, person, clusters);
  const own = gradeFor(asked, clusters);
  // A cluster that has reached the goal need not wait for the others to hear it.
  const is = asked.question.goal !== undefined && (own?.right ?? null) !== null ? 'graded' : asked.is;
  const mine = answerOf(asked, person);
  const byGrade =
    studentViews.get(asked) ?? new Map<ClusterGrade | undefined, Map<number | null, QuestionView>>();
  const byAnswer = byGrade.get(own) ?? new Map<number | null, QuestionView>();
  const known = byAnswer.get(mine);
  if (known !== undefined) return known;
  const view = {
    ...commonPart({ ...shown, asked: { ...asked, is } }, [own]),
    mine,
    isRight: is === 'graded' ? isAnswerRight(asked, mine, clusters) : null,
    answered: null,
    counts: isRevealed(asked) ? sharedCounts(asked, roster) : null,
  };
  studentViews.set(asked, byGrade.set(own, byAnswer.set(mine, view)));
  return view;
}

/** Counted once, or a lecture that reconnects would count every vote for every student. */
function sharedCounts(asked: AskedQuestion, roster: Roster): number[][] {
  const counts = revealedCounts.get(asked) ?? countsOf(asked.question, roster.countedVotes(asked));
  revealedCounts.set(asked, counts);
  return counts;
}

/** The instructor sees the counts before they are revealed. */
export function watcherQuestion(
  shown: Shown,
  roster: Roster,
  clusters: readonly Cluster[],
  isInstructor: boolean,
): QuestionView {
  const { asked } = shown;
  const isGoal = asked.question.goal !== undefined;
  // A wall shows a goal large until somebody begins to try.
  const isNew = !isInstructor && isGoal && asked.is === 'closed' && !hasStarted(asked, clusters);
  const { votes, count, of } = turnout(asked, roster);
  return {
    ...commonPart(isNew ? { ...shown, asked: { ...asked, is: 'open' } } : shown, allGrades(asked)),
    mine: null,
    isRight: null,
    answered: isGoal ? null : { count, of },
    counts: isInstructor || isRevealed(asked) ? countsOf(asked.question, votes) : null,
  };
}

/** What screens need to word a question in their own language, if anything. `person`: null for a wall or console. */
export function factMessages({ index, asked }: Shown, person: PersonId | null, roster: Roster): Message[] {
  if (predictedPictureOf(asked.question) === null && asked.question.phrases === undefined) return [];
  const grades = person === null ? allGrades(asked) : [gradeFor(asked, roster.clustersOf(person))];
  const known = asked.is === 'graded' ? grades : [];
  const [prediction, phrases] = [predictionFacts(asked, known), phrasesOf(asked, known)];
  const question = index + 1;
  return [
    ...(prediction === null ? [] : [sharedMessage('prediction', { question, prediction })]),
    ...(phrases === null ? [] : [sharedMessage('phrases', { question, phrases })]),
  ];
}

function commonPart(
  { index, asked }: Shown,
  grades: readonly (ClusterGrade | undefined)[],
): Omit<QuestionView, 'mine' | 'isRight' | 'answered' | 'counts'> {
  const { question, votes, is } = asked;
  const { right, found, by, why } = findingsOf(asked, grades);
  const isGraded = is === 'graded';
  // How far the class has come towards a goal is worth knowing while it still tries.
  const isKnown = isGraded || (question.goal !== undefined && Object.keys(asked.grades).length > 0);
  const { number } = question;
  return {
    number: index + 1,
    vote: votes.length === 1 ? 1 : 2,
    ...describeQuestion(asked),
    span:
      number === undefined
        ? null
        : { min: number.min, max: number.max, unit: number.unit ?? '', found: isGraded ? found : null },
    is,
    right: isKnown ? right : null,
    by: isKnown ? by : null,
    why: isGraded ? why : null,
  };
}

function hasStarted({ askedAt }: AskedQuestion, clusters: readonly Cluster[]): boolean {
  return clusters.some(({ id, sequencer }) => {
    const last = sequencer.simulation.world.operations.at(-1);
    return last !== undefined && last.invoked >= (askedAt[id]?.at ?? 0);
  });
}

function isRevealed({ is }: AskedQuestion): boolean {
  return is === 'revealed' || is === 'graded';
}
