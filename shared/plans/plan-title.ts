import { CLASS_COURSE_IDS } from '#shared/lessons/courses.ts';
import { courseTitle, meetingTitle } from '#shared/lessons/titles.ts';
import { isBuiltInPlanId } from './ids.ts';
import { t } from './messages.ts';
import type { TeachingPlan } from './teaching-plan.ts';

/** The teacher's title, or else a built-in one in the page's language. */
export function planTitle({ id, title }: Pick<TeachingPlan, 'id' | 'title'>): string {
  if (title !== '') return title;
  if (!isBuiltInPlanId(id)) return t('title.untitled');
  if (id === 'demo' || id === 'lecture') return t(`title.${id}`);
  if (id === 'class-1' || id === 'class-2' || id === 'class-3') return courseTitle(id);
  return t('title.week', { number: Number(id.slice('week-'.length)), topic: t(`topic.${id}`) });
}

/** Like `planTitle`, but without the number of a core meeting. */
export function planName(plan: Pick<TeachingPlan, 'id' | 'title'>): string {
  const meeting = CLASS_COURSE_IDS.find((id) => id === plan.id && plan.title === '');
  return meeting === undefined ? planTitle(plan) : meetingTitle(meeting);
}
