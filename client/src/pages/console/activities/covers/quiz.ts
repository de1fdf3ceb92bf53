import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import type { PointRule } from '#shared/wire/points.ts';
import type { Move } from '../../frame/activity.ts';
import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import CaseDetails from './CaseDetails.svelte';
import type { FindCover } from './cover.ts';
import { t } from './messages.ts';
import { askedHeading, closingMoves, dismissMove, voteAgainMoves, waitingNotice } from './poll.ts';
import PollDetails from './PollDetails.svelte';

type Voting = {
  readonly is: AskedQuestion['is'];
  readonly vote: 1 | 2;
  readonly pointFor?: PointRule | undefined;
};

/** A practice case. */
export const caseCover: FindCover = ({ classroom }) => {
  const shown = classroom.shownCase;
  if (shown === null) return null;
  const another = { label: t('case.another'), press: () => classroom.chooseCase(shown.practiceCase.skill) };
  const [main, ...moves] = stepsOf(shown, classroom);
  return {
    ...askedHeading(classroom),
    position: `case ${shown.number}`,
    main,
    moves: shown.is === 'graded' ? [another, ...moves] : moves,
    status: [...waitingNotice(classroom, 'quiz.waits'), ...markingNotice(shown)],
    Details: CaseDetails,
  };
};

/** A poll with a right answer, or a question that is asked again. */
export const quizCover: FindCover = ({ classroom }) => {
  const { question } = classroom;
  if (question?.quiz === undefined) return null;
  const [main, ...moves] = stepsOf(question, classroom);
  const marks = question.quiz.repeat === null ? markingNotice(question) : [t('quiz.noMarks')];
  return {
    ...askedHeading(classroom),
    position: `poll ${question.number}`,
    main,
    moves,
    status: [...waitingNotice(classroom, 'quiz.waits'), ...marks],
    Details: PollDetails,
  };
};

function markingNotice({ is, pointFor }: Voting): string[] {
  return is === 'graded' || pointFor === undefined ? [] : [t('quiz.marks', { pointFor })];
}

/** The large button comes first. A discussion is only worth having before the answer is shown. */
function stepsOf({ is, vote }: Voting, classroom: ConsoleClassroom): [Move, ...Move[]] {
  const { cues } = classroom;
  if (is === 'graded') return closingMoves(classroom);
  const reveal = { label: t('quiz.reveal'), press: () => cues.question('reveal') };
  return [reveal, ...voteAgainMoves(vote, cues), dismissMove(classroom)];
}
