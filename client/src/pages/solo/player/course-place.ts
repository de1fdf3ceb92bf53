import { lookUp } from '#shared/base/table.ts';
import { classNumberOf, COURSES, positionOf, roundBefore } from '#shared/lessons/courses.ts';
import { unitTitle } from '#shared/lessons/titles.ts';
import { GUIDES } from '../../../features/lesson-picker/guides.ts';
import { inLanguage, soloLink } from '../../../features/lesson-picker/links.ts';
import { isScormPackage } from '../../../ui/site.ts';
import { FIXED_LANGUAGE } from '../fixed-language.ts';
import type { HomeworkHooks } from '../homework-hooks.ts';
import { assignedPart } from '../homework/assignment.ts';
import { t } from './messages.ts';

/** Another lesson or live round. It has `open` within an assignment, `href` outside, and neither if it is out of reach. */
export type OtherPart = {
  readonly title: string;
  readonly minutes: number | null;
  readonly open?: () => void;
  readonly href?: string;
};

/** Where a built-in lesson stands among the others. */
export type CoursePlace = {
  /** Its class or unit; null if the lesson is not listed. */
  readonly section: string | null;
  readonly buildsOn: readonly OtherPart[];
  readonly next: OtherPart | null;
};

/** The core course with its live rounds, and then the other listed lessons. */
const WHOLE_COURSE = [...new Set([...COURSES['core-rounds'], ...COURSES['ten-weeks']])];

export function coursePlaceOf(id: string, homework: HomeworkHooks | null): CoursePlace {
  function otherPart(other: string): OtherPart {
    const { title, minutes } = assignedPart(other);
    if (homework?.parts.includes(other) === true)
      return { title, minutes, open: () => homework.onopen(other) };
    // Leaving a SCORM package's page would end the course site's session.
    return isScormPackage
      ? { title, minutes }
      : { title, minutes, href: inLanguage(soloLink(other), FIXED_LANGUAGE) };
  }
  const next = homework === null ? partAfter(id, WHOLE_COURSE) : nextAssigned(id, homework);
  return {
    section: sectionOf(id),
    buildsOn: (lookUp(GUIDES, id)?.after ?? []).map(otherPart),
    next: next === undefined ? null : otherPart(next),
  };
}

function partAfter(id: string, parts: readonly string[]): string | undefined {
  return parts.includes(id) ? parts[parts.indexOf(id) + 1] : undefined;
}

/** What the student has skipped comes last, and what they have finished does not come again. */
function nextAssigned(id: string, { parts, isFinished }: HomeworkHooks): string | undefined {
  const index = parts.indexOf(id);
  return [...parts.slice(index + 1), ...parts.slice(0, Math.max(0, index))].find((part) => !isFinished(part));
}

function sectionOf(id: string): string | null {
  const round = roundBefore(id);
  if (round !== null) return t('coreClass', { number: classNumberOf(round) });
  const position = positionOf(id);
  return position && unitTitle(position.unit);
}
