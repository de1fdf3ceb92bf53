import { formatRoomCode } from '#shared/classroom/room-code.ts';
import { isAsked } from '#shared/plans/rows.ts';
import type { PlanItem } from '#shared/plans/teaching-plan.ts';
import type { Move } from '../../frame/activity.ts';
import { isActDue, mustFinishRound, onwardMove } from '../../panels/plan/onward-move.ts';
import { ownPollOf } from '../../panels/poll/poll-moves.ts';
import { t as pollText } from '../../panels/poll/messages.ts';
import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import type { Cues } from '../../state/cues.svelte.ts';
import { shortTitleOf } from '../../state/plan/row-text.ts';
import type { QuestionView } from '#client/src/text/questions.ts';
import type { Cover, FindCover } from './cover.ts';
import { t } from './messages.ts';
import PollDetails from './PollDetails.svelte';

/** A question of the teacher's own. */
export const pollCover: FindCover = ({ classroom, live }) => {
  const poll = ownPollOf(classroom);
  if (poll === null || classroom.wallForeground(live) !== 'poll') return null;
  const [main, ...moves] = stepsOf(poll, classroom);
  return {
    ...askedHeading(classroom),
    position: `poll ${poll.number}`,
    main,
    moves,
    status: waitingNotice(classroom, 'poll.waits'),
    Details: PollDetails,
    // In a lesson, the map starts a what-if, which the poll would hide.
    keepsNetwork: (classroom.lesson === null && classroom.slides.open === null) || classroom.showsAllControls,
  };
};

/** The large button comes first. */
function stepsOf({ is, kind, vote, gradable }: QuestionView, classroom: ConsoleClassroom): [Move, ...Move[]] {
  const { cues, lesson, progress } = classroom;
  const dismiss = dismissMove(classroom);
  if (kind === 'goal') return closingMoves(classroom);
  const grade =
    gradable && is !== 'open' ? [{ label: pollText('grade'), press: () => cues.question('grade') }] : [];
  if (is === 'revealed' || is === 'graded') return [...closingMoves(classroom), ...grade];

  const reveal = { label: t('poll.reveal'), press: () => cues.question('reveal') };
  const again = voteAgainMoves(vote, cues);
  // A closed poll leaves the wall to the round, whose run then decides it.
  const isDecidedByRound = gradable && lesson === null && progress?.isPredictionOpen !== true;
  const close = { label: pollText('close'), press: () => cues.question('close') };
  return isDecidedByRound ? [close, ...again, dismiss] : [reveal, ...grade, ...again, dismiss];
}

export function dismissMove(classroom: ConsoleClassroom): Move {
  const { isPaused } = classroom.plan.standing;
  const label = isPaused ? t('pause.return') : t('poll.dismiss', { beneath: beneathOf(classroom) });
  return { label, press: () => classroom.cues.question('dismiss') };
}

/** Ends a question or a case. One that the class has reached in the plan's order leads to the next row, which replaces it. */
export function closingMoves(classroom: ConsoleClassroom): [Move, ...Move[]] {
  const dismiss = dismissMove(classroom);
  const onward = onwardMove(classroom);
  const isInterrupting =
    !isAskedInOrder(classroom) || mustFinishRound(classroom) || classroom.slides.hasNextPage;
  if (onward === null || isInterrupting) return [dismiss];
  if (isActDue(classroom)) return [dismiss, onward];
  return classroom.plan.standing.isInOpeningLobby ? [onward] : [onward, dismiss];
}

type Heading = Pick<Cover, 'title' | 'facts' | 'steps'>;

/** A row of the plan is a part of its own, so the console does not name the round or lesson beneath it. */
export function headingOf(item: PlanItem, { code }: ConsoleClassroom): Heading {
  return { title: shortTitleOf(item), facts: formatRoomCode(code), steps: null };
}

/** Empty for a question or a case that the plan does not have. */
export function askedHeading(classroom: ConsoleClassroom): Heading {
  const asked = classroom.plan.onWall.find(({ item }) => isAsked(item));
  return asked === undefined ? {} : headingOf(asked.item, classroom);
}

function isAskedInOrder({ plan: { standing } }: ConsoleClassroom): boolean {
  const first = standing.rows.find(
    ({ item, state, isOnWall }) => state === 'to-come' || (isOnWall && isAsked(item)),
  );
  return first?.isOnWall === true;
}

/** Empty during the second vote. */
export function voteAgainMoves(vote: 1 | 2, cues: Cues): Move[] {
  const press = async (): Promise<boolean> => (await cues.question('close')) && cues.question('again');
  return vote === 1 ? [{ label: t('poll.again'), press }] : [];
}

export function beneathOf({ lesson, setup, plan }: ConsoleClassroom): 'lobby' | 'lesson' | 'round' | 'other' {
  if (plan.standing.isInOpeningLobby) return 'lobby';
  if (lesson !== null) return 'lesson';
  return setup === null ? 'other' : 'round';
}

/** What waits beneath a question. A row that the class has reached in the plan's order interrupts nothing. */
export function waitingNotice(classroom: ConsoleClassroom, key: 'poll.waits' | 'quiz.waits'): string[] {
  const beneath = beneathOf(classroom);
  const isBetweenRows = isAskedInOrder(classroom) && classroom.plan.actRow?.state !== 'running';
  return beneath === 'lobby' || isBetweenRows || classroom.slides.open !== null ? [] : [t(key, { beneath })];
}
