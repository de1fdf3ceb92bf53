import type { CanvasVote } from '../../../shared/canvas/votes.ts';
import { answerOf, countsOf } from '../../../shared/teaching/question-results.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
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
    const { count, of } = turnout(asked, roster);
    const vote: CanvasVote = {
      about: topic.about,
      number: index + 1,
      isOpen,
      answered: isOpen ? { count, of } : null,
      counts: isOpen ? null : (countsOf(asked.question, asked.votes).at(-1) ?? []),
      mine: null,
    };
    return [{ asked, vote }];
  });
  return (viewer) =>
    votes.map(({ asked, vote }) =>
      viewer.role === 'student' ? { ...vote, answered: null, mine: answerOf(asked, viewer.person) } : vote,
    );
}
