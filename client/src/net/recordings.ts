import * as v from 'valibot';
import { classroomOf } from '../../../shared/classroom/recording-id.ts';
import { readRecording } from '../../../shared/recording/read.ts';
import type { Recording } from '../../../shared/recording/recording.ts';
import { RecordedLesson } from '../../../shared/wire/recorded-lesson.ts';
import { call } from './http.ts';
import { recall, recallAll, remember } from '../ui/storage.ts';
import { apiFetch } from './transport.ts';

/** A recording as the server lists it. */
const Listed = v.object({
  id: v.string(),
  /** The id of its classroom, which is that of the first recording; acts and their clusters count from 1. */
  classroom: v.string(),
  act: v.number(),
  cluster: v.number(),
  lesson: v.nullish(v.object({ id: v.string(), title: v.string() }), null),
  system: v.string(),
  workload: v.string(),
  opened: v.nullable(v.string()),
  nodes: v.number(),
  bytes: v.number(),
  live: v.boolean(),
  damaged: v.nullable(v.string()),
});
export type Listed = v.InferOutput<typeof Listed>;
const List = v.object({ recordings: v.array(Listed) });
const LessonReply = v.object({ lesson: v.nullable(RecordedLesson) });
const Room = v.object({ recording: v.nullable(v.string()), classroom: v.nullish(v.string(), null) });

/** How many rooms are asked about to find a recording's key: this browser may have opened many. */
const ROOMS_MAX = 12;
const KEY = 'instructor:';

/** The recordings on this server, latest first; null when the list could not be had. */
export async function listRecordings(): Promise<Listed[] | null> {
  try {
    const response = await apiFetch('/api/recordings');
    const list = v.safeParse(List, await response.json());
    return response.ok && list.success ? list.output.recordings : null;
  } catch {
    return null;
  }
}

/** A recording of this server, as far as it is written; null when it could not be had. */
export async function fetchRecording(id: string): Promise<Recording | null> {
  const text = await fetchRecordingText(id);
  return text === null ? null : readRecording(text).recording;
}

/** The same, for a thread that has the time to read it. */
export async function fetchRecordingText(id: string): Promise<string | null> {
  try {
    const response = await apiFetch(`/api/recordings/${encodeURIComponent(id)}`);
    return response.ok ? await response.text() : null;
  } catch {
    return null;
  }
}

/** The lesson in which a recording was made; null outside a lesson, and where the server cannot say. */
export async function fetchRecordedLesson(id: string): Promise<RecordedLesson | null> {
  const reply = await call(`/api/recordings/${encodeURIComponent(id)}/lesson`, LessonReply).catch(() => null);
  return reply?.lesson ?? null;
}

/** Deletes a recording with the key of its classroom, if this browser has it. */
export async function deleteRecording(id: string): Promise<boolean> {
  const own = await ownRoomOf(id);
  if (own === null) return false;
  try {
    const response = await apiFetch(`/api/recordings/${encodeURIComponent(id)}`, {
      method: 'DELETE',
      headers: { Authorization: `Bearer ${own.secret}` },
    });
    return response.ok;
  } catch {
    return false;
  }
}

/**
 * The code and the instructor's secret of the classroom that made a recording; null where this browser has them not.
 * Secrets are remembered by room code.
 */
export async function ownRoomOf(
  id: string,
): Promise<{ readonly code: string; readonly secret: string } | null> {
  const found = `room:${classroomOf(id)}`;
  const last = KEY + (recall(found) ?? '');
  const rooms = recallAll(KEY);
  // The one that it was the last time comes first: somebody may have given more classes than are asked about.
  const likely = [...rooms.filter(({ name }) => name === last), ...rooms.slice(-ROOMS_MAX)];
  for (const { name, text } of likely) {
    const code = name.slice(KEY.length);
    try {
      const response = await apiFetch(`/api/classrooms/${encodeURIComponent(code)}`);
      const room = v.safeParse(Room, await response.json());
      if (!room.success) continue;
      // The room names the last act's recording; the secret is good for all of them.
      const { classroom, recording } = room.output;
      const made = classroom ?? recording;
      if (made === null || classroomOf(made) !== classroomOf(id)) continue;
      remember(found, code);
      return { code, secret: text };
    } catch {
      return null;
    }
  }
  return null;
}
