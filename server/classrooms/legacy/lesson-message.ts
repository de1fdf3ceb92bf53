import type { LessonPlan } from '#shared/teaching/planning/plan.ts';
import type { Point } from '#shared/teaching/planning/points.ts';
import type { LessonStep } from '#shared/teaching/planning/steps.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { Roster } from '../state/roster.ts';
import type { LessonDriver } from '../teaching/lesson-driver.ts';
import { pendingCards } from '../views/presenter-view.ts';
import { message, type Message } from '../views/publisher.ts';
import { pointProgress } from './point-progress.ts';

type LessonPayload = NonNullable<ServerPayload<'lesson'>['lesson']>;

/** The `lesson` event. Its payload is large, so it is built only when the much shorter key has changed. */
export function lessonMessage(driver: LessonDriver | null, roster: Roster): Message {
  if (driver === null) return message('lesson', { lesson: null });
  const { plan, act } = driver;
  const { points, index, step } = pointProgress(driver);
  const done = step === null ? null : listedSteps(plan, points[index]?.firstStep ?? 0, step).length;
  const waitsFor = pendingCards(driver, roster).map(({ name, card: { node, request } }) => ({
    name,
    node,
    request,
  }));
  return {
    event: 'lesson',
    key: JSON.stringify([act, plan.lesson.language, index, done, waitsFor]),
    payload: () => ({ lesson: { ...describeLesson(plan, points), point: index, done, waitsFor } }),
  };
}

function describeLesson(
  plan: LessonPlan,
  points: readonly Point[],
): Pick<LessonPayload, 'id' | 'minutes' | 'words' | 'points'> {
  const { id, minutes, words } = plan.lesson;
  const { title, question, choices, decides, explains, hint, interview, answer, unit } = words;
  return {
    id,
    minutes,
    words: {
      title,
      question,
      choices,
      decides,
      explains,
      hint,
      interview,
      answer,
      ...(unit === undefined ? {} : { unit }),
    },
    points: points.map(({ kind, firstStep, stepsEnd }) => ({
      kind,
      happenings: listedSteps(plan, firstStep, stepsEnd).map((step) => ({
        at: step.at,
        command: step.command,
        isCard: step.kind === 'card',
      })),
    })),
  };
}

/** Background load is left out, so that the event neither grows with it nor changes with each of its requests. */
function listedSteps({ steps }: LessonPlan, from: number, until: number): LessonStep[] {
  return steps.slice(from, until).filter(({ kind }) => kind !== 'load');
}
