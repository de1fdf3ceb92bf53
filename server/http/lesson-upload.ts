import { json, type RequestHandler, type Response } from 'express';
import { LessonError } from '../../shared/teaching/lesson-error.ts';
import type { Lesson } from '../../shared/teaching/lesson.ts';
import { LESSON_LIMITS } from '../../shared/teaching/limits.ts';
import { Background, Cancelled } from '../clusters/background.ts';
import { TooManyChecks, type LessonLibrary } from '../classrooms/teaching/lesson-library.ts';
import type { Clock } from '../clock.ts';
import { sendError } from './errors.ts';

export interface UploadDeps {
  readonly library: LessonLibrary;
  readonly clock: Clock;
}

/** Room for the fields around a lesson file that is as large as allowed. */
const ENVELOPE_BYTES = 128;

/** Parses a JSON body that may hold a lesson file. A form with a thousand named nodes fits as well. */
export function lessonBody(): RequestHandler {
  const parse = json({ limit: LESSON_LIMITS.bytes + ENVELOPE_BYTES });
  const message = `the request is too large: a lesson file or form may have at most ${LESSON_LIMITS.bytes / 1024} KiB`;
  return (request, response, next) => {
    parse(request, response, (error?: unknown) => {
      if ((error as { status?: unknown } | undefined)?.status === 413)
        sendError(response, 413, 'malformed', message);
      else next(error);
    });
  };
}

/** Finds or checks a lesson. Returns null after it has sent the refusal, or if the client has gone away. */
export async function loadLesson(
  { library, clock }: UploadDeps,
  given: unknown,
  response: Response,
): Promise<Lesson | null> {
  const background = new Background(clock);
  response.once('close', () => background.cancel());
  try {
    return await library.load(given, background);
  } catch (error) {
    if (error instanceof LessonError) sendError(response, 400, 'refused', error.message);
    else if (error instanceof TooManyChecks) sendError(response, 503, 'overloaded', error.message);
    else if (!(error instanceof Cancelled)) throw error;
    return null;
  }
}
