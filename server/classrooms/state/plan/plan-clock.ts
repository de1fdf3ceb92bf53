/* A plan's times change only when the class takes a step, so the clock costs no write of its own. */
import { JOINING_MINUTES } from '#shared/lessons/courses.ts';
import { hasExpired, MINUTE_MS, remainingMsOf } from '#shared/plans/clock.ts';
import type { ClassroomState } from '../classroom-state.ts';
import { RESUMES_WITHIN_MS } from '../meetings/meeting.ts';
import { isInLobby, shareLeftOf } from './act-parts.ts';
import { classRowsOf, recordOf, topRowOf, withRecordChanged } from './records.ts';
import { openPdfOf } from './slide-pages.ts';
import type { StoredPlan } from './stored-plan.ts';

/** Adds the time since the last step to the row that was on top, and starts the clock at a meeting's first part. */
export function withTimes(
  before: ClassroomState,
  state: ClassroomState,
  plan: StoredPlan,
  now: number,
): StoredPlan {
  const isStopping = plan.clock?.isStopped === true && before.plan?.clock?.isStopped !== true;
  if (!isStopping && stepOf(before, before.plan) === stepOf(state, plan)) return plan;
  const { clock, ...counted } = { ...withTimeCounted(plan, now), shareLeft: shareLeftOf(state) };
  const isSameMeeting =
    clock !== undefined &&
    !hasExpired(clock, now) &&
    (clock.isStopped !== true || isStopping || now - clock.lastStepAt < RESUMES_WITHIN_MS);
  const kept = isSameMeeting && { startedAt: clock.startedAt, minutes: clock.minutes, lastStepAt: now };
  if (isStopping) return kept ? { ...counted, clock: { ...kept, isStopped: true } } : counted;
  const row = topRowOf(plan);
  const isJoining = row === undefined || (row === plan.onWall.act && isInLobby(state));
  if (!kept && isJoining) return counted;
  const running = { ...counted, clock: { ...(kept || newClock(state, counted, now)), ...(row && { row }) } };
  const isNewRow = row !== undefined && recordOf(plan, row)?.startedAt === undefined;
  return isNewRow ? withRecordChanged(running, row, { startedAt: now }) : running;
}

/** It differs whenever the class has moved on. */
export function stepOf({ acts, lesson, questions }: ClassroomState, plan: StoredPlan | undefined): string {
  const { number, phase } = acts.at(-1)?.round ?? {};
  const { shown } = questions;
  const question = questions.asked[shown ?? -1]?.is;
  const page = plan && recordOf(plan, plan.onWall.slides)?.page;
  const file = plan && openPdfOf(plan)?.pdf.hash;
  return [
    plan && topRowOf(plan),
    file,
    page,
    acts.length,
    lesson?.shown,
    number,
    phase,
    shown,
    question,
  ].join();
}

/** Nobody knows when a class went home without Finish for today, so its last step counts no time. */
function withTimeCounted(plan: StoredPlan, now: number): StoredPlan {
  const { clock } = plan;
  const record = recordOf(plan, clock?.row);
  if (clock === undefined || record === undefined) return plan;
  const until = hasExpired(clock, now) ? clock.lastStepAt : Math.max(now, clock.lastStepAt);
  return withRecordChanged(plan, record.id, {
    spentMs: (record.spentMs ?? 0) + until - clock.lastStepAt,
    ...(record.state === 'done' && { endedAt: until }),
  });
}

function newClock(state: ClassroomState, plan: StoredPlan, now: number): NonNullable<StoredPlan['clock']> {
  const students = [...state.students.values()].filter(({ absent }) => absent !== true).length;
  const leftMs = classRowsOf(plan, students).reduce((sum, row) => sum + remainingMsOf(row, null, now), 0);
  const minutes = JOINING_MINUTES + Math.ceil(leftMs / MINUTE_MS);
  return { startedAt: now - JOINING_MINUTES * MINUTE_MS, minutes, lastStepAt: now };
}
