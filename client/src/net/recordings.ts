import * as v from 'valibot';
import { readRecording } from '#shared/recording/read.ts';
import type { Recording } from '#shared/recording/recording.ts';
import { RecordedLesson } from '#shared/wire/recorded-lesson.ts';
import { erase, type Erasure } from './erasure.ts';
import { expectOk, readReply } from './reply.ts';
import { fetchClassResource, findMembership } from './membership.ts';

/**
 * `none`: there is no such recording. `signed-out`: it needs the password, or a place in its class. `private`: only its
 * class may read it.
 */
export type RecordingFailure = 'none' | 'signed-out' | 'private' | 'unreachable';
export type RecordingText = { readonly text: string } | { readonly failure: RecordingFailure };

/** `isWhole`: with any damage, which the server otherwise cuts off. `mayPrompt`: whether to show the sign-in form. */
type FetchOptions = { readonly isWhole?: boolean; readonly mayPrompt?: boolean };

const FAILURES: Readonly<Record<number, RecordingFailure>> = {
  401: 'signed-out',
  403: 'private',
  404: 'none',
};

const LessonReply = v.object({ lesson: v.nullable(RecordedLesson) });

const urlOf = (id: string): string => `/api/recordings/${encodeURIComponent(id)}`;

/** Fetches as much of a recording as has been written; null if it could not be loaded. */
export async function fetchRecording(id: string): Promise<Recording | null> {
  const reply = await fetchRecordingText(id);
  return 'text' in reply ? readRecording(reply.text).recording : null;
}

/** The text of a stored recording, or of one of the sample class's. Never rejects. */
export async function fetchRecordingText(id: string, options: FetchOptions = {}): Promise<RecordingText> {
  try {
    const response = await requestRecording(id, options);
    return response.ok
      ? { text: await response.text() }
      : { failure: FAILURES[response.status] ?? 'unreachable' };
  } catch {
    return { failure: 'unreachable' };
  }
}

/** Throws HttpError. */
export function downloadRecording(id: string): Promise<Blob> {
  return expectOk(requestRecording(id, { mayPrompt: true }));
}

/** The lesson in which a recording was made; null outside a lesson, or if the request fails. */
export async function fetchRecordedLesson(id: string): Promise<RecordedLesson | null> {
  try {
    return (await readReply(fetchClassResource(id, `${urlOf(id)}/lesson`, false), LessonReply)).lesson;
  } catch {
    return null;
  }
}

function requestRecording(
  id: string,
  { isWhole = false, mayPrompt = false }: FetchOptions,
): Promise<Response> {
  return fetchClassResource(id, isWhole ? `${urlOf(id)}?whole` : urlOf(id), mayPrompt);
}

/** Throws HttpError. */
export function deleteRecording(id: string, secret: string): Promise<Erasure> {
  return erase(secret, urlOf(id));
}

/** A class's room code and its instructor's secret. */
export type OwnRoom = { readonly code: string; readonly secret: string };

/** The room of the class that made a recording; null if this browser does not have its secret. */
export async function ownRoomOf(id: string): Promise<OwnRoom | null> {
  const membership = await findMembership(id).catch(() => null);
  return membership?.role === 'instructor' ? { code: membership.code, secret: membership.proof } : null;
}
