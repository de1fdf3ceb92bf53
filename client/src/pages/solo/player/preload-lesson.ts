import * as v from 'valibot';
import { loadLessonFile } from '#shared/lessons/load.ts';
import type { LessonSource } from '#client/src/features/lesson-picker/links.ts';
import { preloadRunner } from '../../student/parts.ts';

/** A lesson file has not been validated yet. */
const WithCluster = v.object({
  script: v.object({ system: v.string(), workload: v.optional(v.string(), 'key-value') }),
});

/**
 * Loads the code of the player's node while the worker is still starting. The worker then finds a built-in lesson in the
 * browser's cache. It never rejects, because the worker and the seat load these files too, and report a failure.
 */
export async function preloadLesson(source: LessonSource): Promise<void> {
  const file = typeof source === 'string' ? await loadLessonFile(source).catch(() => undefined) : source;
  const lesson = v.safeParse(WithCluster, file);
  if (lesson.success) await preloadRunner(lesson.output.script);
}
