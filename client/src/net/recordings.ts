import * as v from 'valibot';
import { readRecording } from '#shared/recording/read.ts';
import type { Recording } from '#shared/recording/recording.ts';
import { RecordedLesson } from '#shared/wire/recorded-lesson.ts';
import { expectOk, readReply } from './reply.ts';
import { fetchClassResource, findMembership } from './membership.ts';
import { fetchWith } from './sign-in.ts';

const LessonReply = v.object({ lesson: v.nullable(RecordedLesson) });

const urlOf = (id: string): string => `/api/recordings/${encodeURIComponent(id)}`;

/** Fetches as much of a recording as has been written; null if it could not be loaded. */
export async function fetchRecording(id: string): Promise<Recording | null> {
  const text = await fetchRecordingText(id);
  return text === null ? null : readRecording(text).recording;
}

/** Like `fetchRecording`, but returns the text for a worker to parse. */
export async function fetchRecordingText(id: string): Promise<string | null> {
  try {
    const response = await fetchClassResource(id, urlOf(id), false);
    return response.ok ? await response.text() : null;
  } catch {
    return null;
  }
}

/** Throws HttpError. */
export function downloadRecording(id: string): Promise<Blob> {
  return expectOk(fetchClassResource(id, urlOf(id), true));
}

/** The lesson in which a recording was made; null outside a lesson, or if the request fails. */
export async function fetchRecordedLesson(id: string): Promise<RecordedLesson | null> {
  const reply = await readReply(fetchClassResource(id, `${urlOf(id)}/lesson`, false), LessonReply).catch(
    () => null,
  );
  return reply?.lesson ?? null;
}

/** Throws HttpError. */
export async function deleteRecording(id: string, secret: string): Promise<void> {
  await expectOk(fetchWith(secret, urlOf(id), { method: 'DELETE' }));
}

/** The code and instructor secret of the class that made a recording; null if this browser does not have them. */
export async function ownRoomOf(
  id: string,
): Promise<{ readonly code: string; readonly secret: string } | null> {
  const membership = await findMembership(id).catch(() => null);
  return membership?.role === 'instructor' ? { code: membership.code, secret: membership.proof } : null;
}
