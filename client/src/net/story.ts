import * as v from 'valibot';
import type { OwnStory, Story } from '#shared/story/model.ts';
import { OwnClass } from '#shared/wire/class-list.ts';
import { Token } from '#shared/wire/event.ts';
import type { RequestResult } from './connection.ts';
import { fetchClassResource } from './membership.ts';
import type { StoredSeat } from './seat-tokens.ts';
import { fetchWith } from './sign-in.ts';

/** `none`: there is no such class, or it has no file. `private`: this browser may not read it. */
export type StoryFailure = 'none' | 'private' | 'unreachable';

/** `request`: an operation's ID; without one, the most telling request. */
export type JourneyLoader = (request: string | undefined) => Promise<RequestResult<'journey'>>;

const StoryReply = v.looseObject({ id: v.string(), chapters: v.array(v.looseObject({ kind: v.string() })) });
const OwnReply = v.looseObject({ id: v.string(), parts: v.array(v.unknown()) });
const LinkedReply = v.object({ story: StoryReply, own: OwnReply });
const JourneyReply = v.object({ journey: v.looseObject({}), requests: v.array(v.unknown()) });
const ErrorReply = v.object({ error: v.object({ code: v.string(), message: v.string() }) });
const LinkReply = v.object({ id: v.string(), key: v.string() });

/** `token`: a seat token of the class. Without one, any credential of this browser is tried. */
export function fetchStory(
  id: string,
  token: string | null,
  mayPrompt = false,
): Promise<Story | StoryFailure> {
  const path = `/api/classes/${encodeURIComponent(id)}/story`;
  return read(fetchClassResource(id, path, mayPrompt, token ?? undefined), StoryReply);
}

export function fetchOwnStory(seat: StoredSeat): Promise<OwnStory | StoryFailure> {
  return read(fetchForSeat(seat, 'own-story'), OwnReply);
}

export function fetchOwnClass(seat: StoredSeat): Promise<OwnClass | StoryFailure> {
  return read(fetchForSeat(seat, 'own-class'), OwnClass);
}

/** The class's ID, and the key that opens this student's story in any browser. */
export function requestStoryKey(seat: StoredSeat): Promise<v.InferOutput<typeof LinkReply> | StoryFailure> {
  return read(fetchForSeat(seat, 'story-link', { method: 'POST' }), LinkReply);
}

export async function fetchLinkedStory(
  id: string,
  key: string,
): Promise<{ readonly story: Story; readonly own: OwnStory } | StoryFailure> {
  if (!v.is(Token, key)) return 'private';
  return read(fetchWith(key, `/api/classes/${encodeURIComponent(id)}/linked-story`), LinkedReply);
}

/** A slow motion of a chapter, for a seat or a story link. It answers as the socket's `journey` does, and never rejects. */
export async function fetchJourney(
  proof: StoredSeat | { readonly id: string; readonly key: string },
  chapter: string,
  request: string | undefined,
): ReturnType<JourneyLoader> {
  const query = new URLSearchParams({
    chapter,
    ...(request !== undefined && { request }),
  }).toString();
  try {
    const response = await ('key' in proof
      ? fetchWith(proof.key, `/api/classes/${encodeURIComponent(proof.id)}/linked-journey?${query}`)
      : fetchForSeat(proof, `own-journey?${query}`));
    const body: unknown = await response.json();
    if (v.is(JourneyReply, body)) return { ok: true, ...body } as unknown as RequestResult<'journey'>;
    return journeyRefusal(v.parse(ErrorReply, body).error);
  } catch {
    return { ok: false, code: 'no-answer' };
  }
}

function journeyRefusal({
  code,
  message,
}: v.InferOutput<typeof ErrorReply>['error']): RequestResult<'journey'> {
  if (code === 'not-allowed' || code === 'internal') return { ok: false, code, message };
  if (code === 'overloaded' || code === 'too-fast') return { ok: false, code: 'too-fast', message };
  if (code === 'draining' || code === 'cannot-record') return { ok: false, code: 'no-answer' };
  const isMissing = code.startsWith('unknown-') || code === 'not-revealed';
  return { ok: false, code: 'refused', message, reason: isMissing ? 'unknown-request' : 'cannot-replay' };
}

/** False if the link may still work. One that was already revoked counts as revoked. */
export async function revokeStoryLink(id: string, key: string): Promise<boolean> {
  const path = `/api/classes/${encodeURIComponent(id)}/linked-story`;
  const response = await fetchWith(key, path, { method: 'DELETE' }).catch(() => null);
  return response?.status === 204 || response?.status === 403;
}

async function fetchForSeat(
  { code, token }: StoredSeat,
  route: string,
  request?: RequestInit,
): Promise<Response> {
  return await fetchWith(token, `/api/classrooms/${encodeURIComponent(code)}/${route}`, request);
}

/** Only the outline is checked, because the rest comes from the same release as this page. */
async function read<T>(request: Promise<Response>, outline: v.GenericSchema): Promise<T | StoryFailure> {
  try {
    const response = await request;
    if (response.status === 404) return 'none';
    if (response.status === 401 || response.status === 403) return 'private';
    const body: unknown = await response.json();
    return v.is(outline, body) ? (body as T) : 'unreachable';
  } catch {
    return 'unreachable';
  }
}
