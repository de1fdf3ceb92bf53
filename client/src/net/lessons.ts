import * as v from 'valibot';
import { call } from './http.ts';
import { newRequestId } from './request-id.ts';

const Opened = v.object({ code: v.string(), consoleUrl: v.string() });

/** Opens a class with a lesson: one of ours by its name, or somebody's own. Throws HttpError. */
export function openLesson(lesson: unknown): Promise<v.InferOutput<typeof Opened>> {
  return call('/api/classrooms', Opened, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ lesson }),
  });
}

/** Gives a lesson to a class that is there already, as its next act. `secret`: the instructor's. Throws HttpError. */
export async function giveLesson(code: string, secret: string, lesson: unknown): Promise<void> {
  await call(`/api/classrooms/${encodeURIComponent(code)}/lesson`, v.object({ ok: v.literal(true) }), {
    method: 'POST',
    headers: { 'content-type': 'application/json', Authorization: `Bearer ${secret}` },
    body: JSON.stringify({ lesson, ref: newRequestId() }),
  });
}
