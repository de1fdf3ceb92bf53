import { LESSON_SUMMARIES } from '#shared/lessons/summaries.ts';
import { findBuiltInPlan, MEETING_PLAN_IDS } from '#shared/plans/built-in-plans.ts';
import { hasHad, partOf } from '#shared/plans/rows.ts';
import type { HeldMeeting } from '#shared/wire/class-overview.ts';
import type { Section } from '#client/src/features/story/step.ts';
import { chaptersOfMeeting } from './meeting-chapters.ts';

/** A meeting that a class has held, with its chapters of the class's story. */
export type ToldMeeting = HeldMeeting & {
  /** Among all that the class has held. */
  readonly index: number;
  readonly sections: readonly Section[];
  /** The IDs of its built-in plan's parts that the class has left out. */
  readonly skipped: readonly string[];
  /** What students can do at home in its place: the core meeting, or else its first built-in lesson. */
  readonly homework: string | null;
};

/** The latest comes first. One in which nothing was shown is left out. */
export function toldMeetings(
  held: readonly HeldMeeting[],
  allSections: readonly Section[],
  allSkipped: readonly string[],
): ToldMeeting[] {
  const chapters = allSections.flatMap(({ chapter }) => chapter ?? []);
  const sectionsById = new Map(allSections.map((section) => [section.id, section]));
  const told = held.map((meeting, index): ToldMeeting => {
    const core = MEETING_PLAN_IDS.find((id) => id === meeting.plan?.id);
    const planned = findBuiltInPlan(meeting.plan?.id)?.items ?? [];
    const sections = chaptersOfMeeting(meeting, chapters).flatMap(({ id }) => sectionsById.get(id) ?? []);
    const lessons = sections.flatMap(({ chapter }) => (chapter?.kind === 'lesson' ? chapter.lesson : []));
    const builtIn = lessons.find((lesson) => LESSON_SUMMARIES.some(({ id }) => id === lesson));
    const isFirstTime = held.find(({ plan }) => plan?.id === meeting.plan?.id) === meeting;
    const skipped = isFirstTime
      ? allSkipped.filter((part) => planned.some((item) => hasHad([part], partOf(item))))
      : [];
    return { ...meeting, index, sections, skipped, homework: core ?? builtIn ?? null };
  });
  return told.filter(({ sections }) => sections.length > 0).reverse();
}
