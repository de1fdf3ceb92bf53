import { partNumberOf } from '#client/src/features/browser-data/learning-path.ts';
import { courseLink } from '#client/src/features/lesson-picker/links.ts';
import { coursePart, partAfter } from './course-parts.ts';
import { t } from './messages.ts';
import { withinPage } from './within-page.ts';

export type Onward = { readonly href: string; readonly label: string };

/** Where the course continues after a part. `id` is null for a lesson file. */
export function onwardFrom(id: string | null): Onward {
  const isOnPath = id !== null && partNumberOf(id) !== null;
  const next = id === null ? null : partAfter(id);
  if (next !== null)
    return { href: coursePart(next).href, label: t(isOnPath ? 'done.onward' : 'done.onwardLesson') };
  if (isOnPath) return { href: withinPage(courseLink('ending')), label: t('toEnding') };
  return { href: withinPage(courseLink()), label: t('done.onwardCourse') };
}
