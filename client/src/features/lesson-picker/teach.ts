import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { findLiveRound, LIVE_ROUNDS, UNITS } from '#shared/lessons/courses.ts';
import { isBuiltInPlanId } from '#shared/plans/ids.ts';
import type { PlanItem, TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { itemTitle } from '#shared/plans/titles.ts';
import { openClassroom } from '#client/src/net/http.ts';
import { openLesson } from '#client/src/net/lessons.ts';
import { storeTeachingPlan } from '#client/src/net/teaching-plan.ts';
import { chooseClass } from '../own-classes/choose-class.ts';
import { goToClass, goToNewClass, requestToContinue } from '../own-classes/go-to-console.ts';
import { PAGE_LANGUAGES, startingLanguage } from './lesson-languages.ts';
import type { LessonSource } from './links.ts';
import { openingOfPlan, type FirstPart, type PlanOpening } from './plan-opening.ts';

/**
 * Teaches a lesson or a live round, and goes to its console. If this browser has an open class with students, it asks in
 * which class. The language is by default the teacher's, or that class's. Throws HttpError.
 */
export function teach(
  lesson: LessonSource,
  title: string,
  language?: string,
  unchecked?: readonly string[],
): Promise<void> {
  const round = findLiveRound(lesson);
  const part: FirstPart =
    round === null ? { kind: 'lesson', lesson, language, unchecked } : { kind: 'setup', setup: round.setup };
  return teachPart(part, title, lesson);
}

/** As `teach`, for anything that a class can start. A class that is in the middle of `id` carries on with it. */
export async function teachPart(part: FirstPart, title: string, id?: LessonSource): Promise<void> {
  const choice = await chooseClass(title);
  if (choice === null) return;
  if (choice === 'new') return startNewClass(part, title);
  const { current } = choice.progress;
  const isOnWall = current !== null && current.part === id && !current.isFinished;
  goToClass(choice.code, isOnWall ? { kind: 'resume' } : part);
}

/** Teaches a plan, and goes to its console. A class that is in the middle of that plan can keep its place. Throws HttpError. */
export async function teachPlan(plan: TeachingPlan, title: string): Promise<void> {
  const choice = await chooseClass(title, plan.id);
  if (choice === null) return;
  if (choice === 'new') return startNewClassWithPlan(plan, title);
  const { code, progress, continues } = choice;
  if (!continues) return goToClass(code, { kind: 'plan', plan });
  // A built-in plan has nothing new, and must not replace the changes in the class's copy.
  goToClass(code, isBuiltInPlanId(plan.id) ? requestToContinue(progress) : { kind: 'changed-plan', plan });
}

/** Throws HttpError. */
export async function startNewClass(part: FirstPart, title: string): Promise<void> {
  const item = coreItemOf(part);
  if (item === null) return goToNewClass(await open(part), title);
  // Without a plan of its own, the class would take itself to be in that part's meeting of the core course.
  const plan: TeachingPlan = { version: 1, id: 'single-part', title: itemTitle(item), items: [item] };
  return openWithPlan(plan, { part, item: item.id }, title);
}

/** Throws HttpError. */
export function startNewClassWithPlan(plan: TeachingPlan, title: string): Promise<void> {
  return openWithPlan(plan, openingOfPlan(plan), title);
}

/** Null unless the part is in the core course, and is not the live class, which opens that course. */
function coreItemOf(part: FirstPart): PlanItem | null {
  if (part.kind === 'setup') {
    const round = LIVE_ROUNDS.slice(1).find(({ setup }) => setup === part.setup);
    return round === undefined ? null : { id: round.id, kind: 'round', part: round.id };
  }
  const lesson = UNITS.core.find((id) => part.kind === 'lesson' && id === part.lesson);
  return lesson === undefined ? null : { id: lesson, kind: 'lesson', part: lesson };
}

async function openWithPlan(plan: TeachingPlan, { part, item }: PlanOpening, title: string): Promise<void> {
  const opened = await open(part);
  const [, secret = ''] = opened.consoleUrl.split('#');
  await storeTeachingPlan(opened.code, secret, plan, { item });
  goToNewClass(opened, title);
}

function open(part: FirstPart): ReturnType<typeof openClassroom> {
  switch (part.kind) {
    case 'lesson':
      return openLesson(
        part.lesson,
        part.language ?? startingLanguage(part.lesson, PAGE_LANGUAGES),
        part.unchecked,
      );
    case 'setup':
      return openClassroom({
        ...setupForm(setupOf(part.setup), 0),
        overflow: 'share',
      });
    case 'free-play':
      return openClassroom({ ...part.form, overflow: part.overflow });
  }
}
