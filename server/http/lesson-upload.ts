import { LessonError } from '../../shared/teaching/lesson-error.ts';
import type { Lesson } from '../../shared/teaching/lesson.ts';
import { TooManyChecks } from '../classrooms/teaching/lesson-library.ts';
import { Background, Cancelled } from '../clusters/background.ts';
import type { ApiDeps } from './context.ts';
import { ApiError } from './route.ts';

/** Finds a built-in lesson or checks a lesson file. Stops checking if the client disconnects. Throws ApiError. */
export async function loadLesson(
  { library, clock }: ApiDeps,
  given: unknown,
  signal: AbortSignal,
): Promise<Lesson> {
  const background = new Background(clock);
  signal.addEventListener('abort', () => background.cancel());
  try {
    return await library.load(given, background);
  } catch (error) {
    if (error instanceof LessonError) throw new ApiError(400, 'refused', error.message);
    if (error instanceof TooManyChecks) throw new ApiError(503, 'overloaded', error.message);
    if (error instanceof Cancelled) throw new ApiError(400, 'malformed', 'The request was cancelled.');
    throw error;
  }
}
