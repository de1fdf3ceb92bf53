import { isAsked, isComparison } from '#shared/plans/rows.ts';
import { isOwnQuestion } from '#shared/teaching/questions/question-events.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import type { Activities } from '../activities/activities.ts';
import type { CueOf } from '../activities/activity.ts';
import { findRow } from '../state/plan/records.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';

const OK = { ok: true } as const;

/* The cues about a class's plan. Each is all that one press sends, so it also takes the last question away. Functions throw StoreError. */

export interface PlanCueDeps {
  readonly stored: Pick<StoredClassroom, 'history' | 'questions' | 'plan' | 'meetings' | 'sequence'>;
  readonly activities: Activities;
}

export async function startPlanItem(
  deps: PlanCueDeps,
  { item, page }: CueOf<'plan-item'>,
  ref: string,
): Promise<RequestResult<object>> {
  const { plan, history } = deps.stored;
  if (item === null) {
    await plan.endSlides();
    return OK;
  }
  const row = plan.current === null ? undefined : findRow(plan.current, item);
  if (row === undefined || isAsked(row))
    return refusal('refused', 'item: the class’s plan has no such pause, round or lesson', 'row-changed');
  if (isComparison(row)) {
    const picture = history.current.round?.number ?? 0;
    const result = await deps.activities.run({ kind: 'canvas', move: 'compare', picture }, ref);
    if (!result.ok) return result;
  }
  await plan.start(item, page);
  await dismissOwnQuestion(deps, ref);
  return OK;
}

export async function movePlanRow(
  { stored }: PlanCueDeps,
  { move, item }: CueOf<'plan-row'>,
): Promise<RequestResult<object>> {
  return (await stored.plan.move(move, item))
    ? OK
    : refusal('refused', 'item: the class’s plan has no such row, or it has been taught', 'row-changed');
}

/** A vote that has answers is closed. A question whose result the class has seen is over. Attendance stops. */
export async function finishForToday(deps: PlanCueDeps, ref: string): Promise<void> {
  const { questions, plan, meetings, sequence } = deps.stored;
  await sequence.lookAt(null);
  await questions.apply({ kind: 'close-answered' });
  const phase = questions.shown?.asked.is;
  if (phase === 'revealed' || phase === 'graded') await dismissOwnQuestion(deps, ref);
  await plan.finishForToday();
  await meetings.beginRecess();
}

async function dismissOwnQuestion({ stored, activities }: PlanCueDeps, ref: string): Promise<void> {
  const { shown } = stored.questions;
  if (shown !== null && isOwnQuestion(shown.asked)) await activities.run({ kind: 'dismiss' }, ref);
}
