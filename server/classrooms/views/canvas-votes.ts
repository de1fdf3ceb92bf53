import type { CanvasVote } from '#shared/boards/canvas/votes.ts';
import { answerOf, countsOf } from '#shared/teaching/questions/question-results.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { once } from './once.ts';
import { turnout } from './question-view.ts';
import type { Viewer } from './viewer.ts';

/** The votes about a picture, for each viewer. While a vote is open, nothing in a student's view depends on others. */
export function canvasVotes(
  { questions, roster }: Pick<StoredClassroom, 'questions' | 'roster'>,
  picture: number,
): (viewer: Viewer) => CanvasVote[] {
  const votes = questions.current.asked.flatMap((asked, index) => {
    const { topic } = asked.question;
    if (topic?.kind !== 'canvas-vote' || topic.picture !== picture) return [];
    const isOpen = asked.is === 'open';
    // Counting is linear in the class, and every student's vote builds a view.
    const answered = once(() => {
      const { count, of } = turnout(asked, roster);
      return isOpen ? { count, of } : null;
    });
    const vote: CanvasVote = {
      about: topic.about,
      number: index + 1,
      isOpen,
      answered: null,
      counts: isOpen ? null : (countsOf(asked.question, asked.votes).at(-1) ?? []),
      mine: null,
    };
    return [{ asked, vote, answered }];
  });
  return (viewer) =>
    votes.map(({ asked, vote, answered }) =>
      viewer.role === 'student'
        ? { ...vote, mine: answerOf(asked, viewer.person) }
        : { ...vote, answered: answered() },
    );
}
