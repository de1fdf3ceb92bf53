import { formatRoomCode } from '#shared/classroom/room-code.ts';
import { planTitle } from '#shared/plans/plan-title.ts';
import type { Activity } from '../frame/activity.ts';
import { onwardMove } from '../panels/plan/onward-move.ts';
import type { ConsoleClassroom } from '../state/console-classroom.svelte.ts';

/**
 * A plan may begin with questions or slides. In the lobby, the large button then leads through those first. The round or
 * lesson beneath only gives the students a place to wait, so the console offers nothing of it.
 */
export function withOpeningRows(activity: Activity, classroom: ConsoleClassroom): Activity {
  const { lessonControls, plan } = classroom;
  const { teachingPlan, isInOpeningLobby } = plan.standing;
  const main = isInOpeningLobby ? onwardMove(classroom) : null;
  if (main === null || teachingPlan === null) return activity;
  const next = (): void => {
    if (lessonControls.isBusy) return;
    lessonControls.ignoreDoublePress();
    main.press?.();
  };
  return {
    ...activity,
    title: planTitle(teachingPlan),
    // A lesson's facts include its length.
    facts: classroom.lesson === null ? activity.facts : formatRoomCode(classroom.code),
    network: null,
    Details: undefined,
    Tools: undefined,
    steps: null,
    status: [],
    notes: [],
    questions: [],
    buttons: { ...activity.buttons, main, moves: [] },
    clicker: { ...activity.clicker, next },
  };
}
