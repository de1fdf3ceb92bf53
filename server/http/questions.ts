import { Router, type Request, type Response } from 'express';
import * as v from 'valibot';
import { complaint } from '../../shared/base/complaint.ts';
import { parseRoomCode } from '../../shared/classroom/room-code.ts';
import { Reference } from '../../shared/engine/reference.ts';
import { endingView } from '../classrooms/views/ending-view.ts';
import { gradebookOf } from '../classrooms/views/gradebook.ts';
import { pastQuestions, type Asker } from '../classrooms/views/past-questions.ts';
import type { StoredClassroom } from '../classrooms/state/stored-classroom.ts';
import type { Registry } from '../registry/registry.ts';
import type { Config } from '../config.ts';
import { addressOf, type CodeGuard } from '../guard.ts';
import { bearerOf } from './bearer.ts';
import { sendError } from './errors.ts';
import { lessonBody, loadLesson, type UploadDeps } from './lesson-upload.ts';

export interface QuestionParts extends UploadDeps {
  readonly registry: Registry;
  readonly guard: CodeGuard;
  readonly config: Config;
}

/** A lesson of ours by its name, or somebody's own; asked again under the same reference it is given once. */
const Given = v.strictObject({ lesson: v.unknown(), ref: Reference });

/** What a class was asked and what came true, as long as its people are kept; and the next lesson for the same class. */
export function questionRoutes(parts: QuestionParts): Router {
  const { registry, guard, config } = parts;
  const router = Router();

  router.get('/classrooms/:code/ending', async (request, response) => {
    const known = await findStored(parts, request, response);
    if (known === null) return;
    response.json(known.stored === null ? { lessons: [], podium: null } : endingView(known.stored, false));
  });

  router.get('/classrooms/:code/questions', async (request, response) => {
    const known = await findStored(parts, request, response);
    if (known === null) return;
    const { stored, address } = known;
    if (stored === null) return void response.json({ questions: [] });
    const asker = askerOf(stored, bearerOf(request), 'names' in request.query);
    if (asker === null) {
      await guard.failed(address);
      return sendError(response, 403, 'not-allowed', 'this is no secret or seat of that very classroom');
    }
    response.json({ questions: pastQuestions(stored, asker) });
  });

  router.get('/classrooms/:code/gradebook', async (request, response) => {
    const known = await findStored(parts, request, response);
    if (known === null) return;
    const { stored, address } = known;
    if (stored !== null && stored.keys.isInstructor(bearerOf(request) ?? ''))
      return void response.json(gradebookOf(stored));
    await guard.failed(address);
    sendError(response, 403, 'not-allowed', "the gradebook needs this classroom's instructor secret");
  });

  router.post('/classrooms/:code/lesson', lessonBody(), async (request, response) => {
    const address = addressOf(request, config.TRUSTED_PROXIES);
    if (!guard.isOpen(address))
      return sendError(response, 429, 'too-fast', 'too many wrong codes: wait a minute');
    const code = parseRoomCode(String(request.params['code']));
    const classroom = code === null ? null : await registry.find(code);
    const secret = bearerOf(request);
    if (classroom === null || secret === null || !classroom.stored.keys.isInstructor(secret)) {
      await guard.failed(address);
      return sendError(
        response,
        403,
        'not-allowed',
        "this needs a class that goes on, and its instructor's secret",
      );
    }
    const given = v.safeParse(Given, request.body);
    if (!given.success) return sendError(response, 400, 'malformed', complaint(given.issues));
    const lesson = await loadLesson(parts, given.output.lesson, response);
    if (lesson === null) return;
    const answer = await classroom.giveLesson(lesson, given.output.ref);
    if (!answer.ok) return sendError(response, 400, answer.code, answer.message);
    response.status(201).json({ ok: true });
  });

  return router;
}

/** The class whose code is in the request; its `stored` is null if it cannot be read. Null after sending an error. */
async function findStored(
  { registry, guard, config }: QuestionParts,
  request: Request<{ code: string }>,
  response: Response,
): Promise<{ stored: StoredClassroom | null; address: string } | null> {
  const address = addressOf(request, config.TRUSTED_PROXIES);
  if (!guard.isOpen(address)) {
    sendError(response, 429, 'too-fast', 'too many wrong codes: wait a minute');
    return null;
  }
  const code = parseRoomCode(request.params.code);
  const known = code === null ? undefined : await registry.storedOf(code);
  if (known !== undefined) return { stored: known.stored, address };
  await guard.failed(address);
  sendError(response, 404, 'no-room', 'there is no classroom with this code');
  return null;
}

/** Who asks, by what they prove it with; null where that proves nothing. */
function askerOf({ keys, roster }: StoredClassroom, proof: string | null, names: boolean): Asker | null {
  if (proof === null) return { is: 'anybody' };
  if (keys.isInstructor(proof)) return { is: 'instructor', names };
  const person = roster.find(proof);
  return person === null ? null : { is: 'student', person };
}
