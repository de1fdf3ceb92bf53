import { openingOf } from '#shared/plans/rows.ts';
import { planTitle } from '#shared/plans/plan-title.ts';
import type { Activity } from '../frame/activity.ts';
import { onwardMove } from '../panels/plan/onward-move.ts';
import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';
import { isOnWall } from '../state/plan/start-row.ts';

/** A plan may begin with questions or slides. In the lobby, the large button then leads through those first. */
export function withOpeningRows(activity: Activity, classroom: ConsoleClassroom): Activity {
  const { lessonControls, plan } = classroom;
  const { teachingPlan, isInOpeningLobby, rows } = plan.standing;
  const main = isInOpeningLobby ? onwardMove(classroom) : null;
  if (main === null || teachingPlan === null) return activity;
  const next = (): void => {
    if (lessonControls.isBusy) return;
    lessonControls.ignoreDoublePress();
    main.press?.();
  };
  const opening = openingOf(rows.flatMap(({ item, state }) => (state === 'to-come' ? item : [])));
  const willBePlayed = opening !== null && isOnWall(classroom, opening);
  return {
    ...activity,
    ...(!willBePlayed && { network: null, Details: undefined }),
    title: planTitle(teachingPlan),
    steps: null,
    status: [],
    notes: [],
    questions: [],
    buttons: { ...activity.buttons, main, ...(!willBePlayed && { moves: [] }) },
    clicker: { ...activity.clicker, next },
  };
}
