import { recordOf } from '#shared/boards/canvas/regions/task-records.ts';
import type { PersonId } from '../../clusters/seats/connection.ts';
import type { Act, ClassroomState } from './classroom-state.ts';

/** Whether someone has answered anything that is still open: a question, a merge, a prediction, a design or a plan. */
export function hasOpenVote({ questions, acts }: ClassroomState, person: PersonId): boolean {
  const polls = questions.asked.flatMap(({ is, votes }) => (is === 'open' ? votes : []));
  return [...polls, ...acts.slice(-1).flatMap(openVotesOf)].some((byPerson) => person in byPerson);
}

function openVotesOf({ merge, tasks, round }: Act): object[] {
  const open: object[] = [];
  if (merge?.phase === 'open') open.push(merge.proposals);
  if (round?.phase === 'predict') open.push(recordOf(tasks, round.number)?.plans ?? {});
  if (round?.phase === 'predict' && 'predictions' in round.state) open.push(round.state.predictions);
  if (round?.phase === 'design' && 'designs' in round.state)
    open.push(round.state.designs, round.state.drafts ?? {});
  return open;
}
