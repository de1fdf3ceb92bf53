import type { Note, StudentQuestion } from '#client/src/features/teaching-notes/model.ts';

/** One step of a round, or one slide of a lesson. */
export type PlanRow = {
  readonly minutes: number;
  /** A step's name, or the question that a slide asks. */
  readonly title: string | null;
  /** What the teacher says at a step, or what a slide says. */
  readonly text: string | null;
  /** A note may have an empty title. */
  readonly notes: readonly Note[];
  /** For a slide of a lesson: its ID, and what students ask there. */
  readonly slideId?: string;
  readonly questions?: readonly StudentQuestion[];
};

/** The whole minute at which each of these steps or parts begins. */
export function startMinutes(first: number, durations: readonly number[]): number[] {
  return durations.map((_, index) =>
    Math.floor(durations.slice(0, index).reduce((sum, minutes) => sum + minutes, first)),
  );
}
