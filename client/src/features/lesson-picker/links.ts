import { deflateSync, Inflate } from 'fflate';
import { LESSON_BYTES_MAX } from '../../../../shared/teaching/lesson-bytes.ts';
import { isNewerLesson, LESSON_VERSION, withVersion } from '../../../../shared/teaching/lesson-version.ts';
import { serverPath } from '../../ui/server-path.ts';
import { lessonsWords } from './words.ts';

/** The ID of a built-in lesson, or the contents of a lesson file. */
export type LessonSource = string | object;

export type CourseId = 'evening' | 'seminar' | 'semester';

/** The message says what is wrong with the link and what to do. */
export class LessonLinkError extends Error {
  override readonly name = 'LessonLinkError';
}

const t = lessonsWords.link;
const FILE_PREFIX = '#file=';
/** Deflate expands at most about a thousandfold, so one chunk overshoots the limit by little. */
const CHUNK_BYTES = 256;

export function soloLink(lesson: LessonSource): string {
  return lessonLink([], lesson);
}

export function freePlayLink(): string {
  return serverPath('/solo.html?free');
}

export function homeworkLink(lesson: LessonSource): string {
  return lessonLink(['homework'], lesson);
}

export function courseHomeworkLink(course: CourseId): string {
  return serverPath(`/solo.html?homework&course=${course}`);
}

export function resultsLink(): string {
  return serverPath('/solo.html?results');
}

/** A link with scheme and host, to be pasted somewhere else. */
export function absoluteLink(link: string): string {
  return new URL(link, location.href).href;
}

function lessonLink(flags: readonly string[], lesson: LessonSource): string {
  const isBuiltIn = typeof lesson === 'string';
  const query = [...flags, ...(isBuiltIn ? [`lesson=${encodeURIComponent(lesson)}`] : [])].join('&');
  return serverPath(`/solo.html${query === '' ? '' : `?${query}`}${isBuiltIn ? '' : fileFragment(lesson)}`);
}

/** `#file=DATA`: the lesson's JSON, deflated, in base64url. A fragment is never sent to the web host. */
export function fileFragment(lesson: object): string {
  const bytes = deflateSync(new TextEncoder().encode(JSON.stringify(withVersion(lesson))), { level: 9 });
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return FILE_PREFIX + base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/**
 * The JSON object in a `#file=` fragment such as `location.hash`, or null if the fragment is something else. The caller
 * checks its fields. Throws LessonLinkError.
 */
export function lessonInFragment(fragment: string): object | null {
  if (!fragment.startsWith(FILE_PREFIX)) return null;
  const data = fragment.slice(FILE_PREFIX.length);
  if (data.length > LESSON_BYTES_MAX * 2) throw tooLarge();
  let value: unknown;
  try {
    const binary = atob(data.replaceAll('-', '+').replaceAll('_', '/'));
    value = JSON.parse(inflateText(Uint8Array.from(binary, (character) => character.charCodeAt(0))));
  } catch (error) {
    throw error instanceof LessonLinkError ? error : new LessonLinkError(t.damaged);
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new LessonLinkError(t.damaged);
  if (isNewerLesson(value)) throw new LessonLinkError(t.newer);
  // Progress is stored by a lesson's contents, which must not depend on whether the link names its version.
  const { version, ...lesson } = value as Record<string, unknown>;
  return version === LESSON_VERSION ? lesson : value;
}

function inflateText(bytes: Uint8Array): string {
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let [text, size] = ['', 0];
  const inflater = new Inflate((chunk, isLast) => {
    size += chunk.length;
    if (size > LESSON_BYTES_MAX) throw tooLarge();
    text += decoder.decode(chunk, { stream: !isLast });
  });
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    inflater.push(bytes.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= bytes.length);
  return text;
}

function tooLarge(): LessonLinkError {
  return new LessonLinkError(t.tooLarge(LESSON_BYTES_MAX / 1024));
}
