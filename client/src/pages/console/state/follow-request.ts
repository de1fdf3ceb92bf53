import { requestToContinue, type ConsoleRequest } from '#client/src/features/own-classes/go-to-console.ts';
import { problemOf } from '#client/src/features/sign-in/problem.ts';
import { toasts } from '#client/src/ui/toast-list.svelte.ts';
import type { ConsoleClassroom } from './console-classroom.svelte.ts';
import { startRow, startPlan } from './plan/start-row.ts';

/** Does what Continue, Teach or Ask this again on another page has asked for, unless the teacher keeps an unfinished lesson. */
export async function followRequest(classroom: ConsoleClassroom, request: ConsoleRequest): Promise<void> {
  const { cues, plan, lessonControls } = classroom;
  const resume = async (): Promise<void> => void (await cues.savedNotice(false));
  if (request.kind === 'resume') return resume();
  if (request.kind === 'quiz') {
    await cues.askQuiz(request.cue);
    return;
  }
  // A lesson leaves out what its round has covered, so the console must know what the class has had.
  await plan.loaded;
  if (request.kind === 'changed-plan') {
    const progress = await plan.update(request.plan).catch(showProblem);
    return progress === undefined ? resume() : followRequest(classroom, requestToContinue(progress));
  }
  if (request.kind === 'plan' || request.kind === 'item') {
    if (!(await followPlan(classroom, request))) await resume();
    return;
  }
  if (!(await lessonControls.confirmDiscard('another'))) return resume();
  if (request.kind === 'lesson') {
    const { lesson, language, unchecked } = request;
    await plan.give(lesson, { language, unchecked }).catch(showProblem);
    return;
  }
  const hasStarted = await (request.kind === 'setup'
    ? cues.openClass(request.setup)
    : cues.act([request.form], request.overflow));
  const refusal = hasStarted ? null : cues.refusal('act');
  if (refusal !== null) toasts.show(refusal, 'fail');
}

function showProblem(error: unknown): undefined {
  toasts.show(problemOf(error), 'fail');
}

/** Resolves to whether anything has started. */
async function followPlan(
  classroom: ConsoleClassroom,
  request: Extract<ConsoleRequest, { kind: 'plan' | 'item' }>,
): Promise<boolean> {
  if (request.kind === 'plan') return startPlan(classroom, request.plan);
  // Another console may have gone on since the page asked the server.
  const { next, reading } = classroom.plan;
  // A teacher also presses Continue in the middle of a meeting, for example after changing the plan.
  const opensMeeting = reading === null;
  return next?.id === request.item && startRow(classroom, next, opensMeeting);
}
