import { MINUTE_MS, spentMsOf } from '#shared/plans/clock.ts';
import { itemKindText } from '#shared/plans/titles.ts';
import type { Activity } from '../../frame/activity.ts';
import { isActDue, mustFinishRound, onwardMove } from '../../panels/plan/onward-move.ts';
import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import { fiveNodesMove } from '../../panels/five-nodes/start.ts';
import type { Cover } from './cover.ts';
import { t } from './messages.ts';
import { withPages } from './pdf-slides.ts';
import { beneathOf, headingOf } from './poll.ts';

/** The teacher's own slides. */
export function pauseCover(classroom: ConsoleClassroom, beneath: Activity): Cover | null {
  const { plan, cues } = classroom;
  const slides = plan.onWall.find(({ item }) => item.kind === 'pause');
  const onward = onwardMove(classroom);
  if (slides === undefined || onward === null) return null;
  const { item, minutes } = slides;
  const { open } = classroom.slides;
  const hasTaughtPages =
    open !== null && (slides.lastShownPage !== open.opening || open.page === open.pdf.last);
  const back = {
    label: t('poll.dismiss', { beneath: beneathOf(classroom) }),
    // Slides that are left at once were opened by mistake, and are still to come.
    press: () =>
      !hasTaughtPages && spentMsOf(slides, plan.standing.clock, plan.time.now) < MINUTE_MS
        ? cues.planRow('bring-back', item.id)
        : cues.planItem(null),
  };
  // Slides in the middle of a part also offer the way back to that part.
  const isBetweenParts = leadsOn(beneath) || plan.actRow?.state === 'done';
  const mustGoBack = mustFinishRound(classroom);
  const returns = mustGoBack || isActDue(classroom);
  const otherWay = returns ? onward : back;
  const hasOtherWay = returns ? !mustGoBack : !isBetweenParts;
  const cover: Cover = {
    ...headingOf(item, classroom),
    position: `pause ${item.id}`,
    ...(classroom.summary?.isBetweenMeetings === true && {
      isLobby: true,
      status: [t('pause.arriving', { count: classroom.summary.students })],
    }),
    main: returns ? back : onward,
    moves: [fiveNodesMove(classroom), ...(hasOtherWay ? [otherWay] : [])],
    notes: [{ title: itemKindText(item), text: t('pause.text', { minutes }) }],
  };
  return withPages(cover, classroom);
}

/** Whether an activity has come far enough to offer what the plan has next. */
function leadsOn({ buttons: { main, moves } }: Activity): boolean {
  return [main, ...moves].some(({ isOnward }) => isOnward === true);
}
