import { closingVotesOf } from '../../../shared/canvas/votes.ts';
import type { AskedQuestion } from '../../../shared/teaching/asked-question.ts';
import { voteResults } from '../../../shared/teaching/question-results.ts';
import { headlineOf } from '../../../shared/teaching/slide-text.ts';
import type { Ending, LearnedLesson, PodiumPlace } from '../../../shared/wire/ending.ts';
import type { Roster } from '../state/roster.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { canvasVotes } from './canvas-votes.ts';
import { finishedLessons, type FinishedLesson } from './finished-lessons.ts';
import { attemptsByQuestion, countedAttempt } from './marks.ts';

const PODIUM_PLACES = 3;

type Sections = Pick<StoredClassroom, 'roster' | 'history' | 'questions'>;

/** What a class learned. It names nobody unless `withPodium`. */
export function endingView(stored: Sections, withPodium: boolean): Ending {
  const finished = finishedLessons(stored);
  const { comparison, canvas } = stored.history.current;
  const isShown = comparison?.picture.number === canvas?.picture.number && canvas?.isHidden === false;
  const { choices } = closingVotesOf(
    isShown ? canvasVotes(stored, canvas.picture.number)({ role: 'screen' }) : [],
  );
  return {
    lessons: finished.map((one) => learnedFrom(one, stored.roster)),
    podium: withPodium ? podiumOf(stored) : null,
    ...(isShown && { comparison }),
    ...(choices.length > 0 && { choices }),
  };
}

function learnedFrom({ lesson, prediction, apply }: FinishedLesson, roster: Roster): LearnedLesson {
  const scoresOf = (asked: AskedQuestion): LearnedLesson['prediction'] =>
    voteResults(asked, (person) => roster.clustersOf(person)).map(({ right, voters }) => ({ right, voters }));
  return {
    title: lesson.title,
    answer: headlineOf({ words: lesson }, prediction),
    term: lesson.term ?? null,
    prediction: scoresOf(prediction),
    apply: apply === undefined ? null : (scoresOf(apply).at(-1) ?? null),
  };
}

/** Students with equal scores share a place. Nobody is on the podium without a right answer. */
function podiumOf(stored: Sections): PodiumPlace[] {
  const { roster } = stored;
  const questions = attemptsByQuestion(stored).map((attempts) =>
    attempts.filter(
      ({ asked: { role, question } }) =>
        question.goal === undefined && (role?.kind === 'prediction' || role?.kind === 'apply'),
    ),
  );
  const namesByScore = new Map<number, string[]>();
  for (const person of roster.all) {
    const right = questions.filter((attempts) => countedAttempt(attempts, person, roster)?.mark.final).length;
    if (right > 0) namesByScore.set(right, [...(namesByScore.get(right) ?? []), roster.nameOf(person) ?? '']);
  }
  return [...namesByScore]
    .sort(([a], [b]) => b - a)
    .slice(0, PODIUM_PLACES)
    .map(([right, names]) => ({ right, names }));
}
