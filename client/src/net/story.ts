import * as v from 'valibot';
import type { OwnStory, Story } from '../../../shared/story/model.ts';
import { fetchClassResource } from './membership.ts';
import { fetchWith } from './sign-in.ts';

/** `none`: there is no such class, or it has no file. `private`: this browser may not read it. */
export type StoryFailure = 'none' | 'private' | 'unreachable';

const StoryReply = v.looseObject({ id: v.string(), chapters: v.array(v.looseObject({ kind: v.string() })) });
const OwnReply = v.looseObject({ id: v.string(), parts: v.array(v.unknown()) });

/** `token`: a seat token of the class. Without one, any credential of this browser is tried. */
export function fetchStory(
  id: string,
  token: string | null,
  mayPrompt = false,
): Promise<Story | StoryFailure> {
  const path = `/api/classes/${encodeURIComponent(id)}/story`;
  return read(token === null ? fetchClassResource(id, path, mayPrompt) : fetchWith(token, path), StoryReply);
}

export function fetchOwnStory(code: string, token: string): Promise<OwnStory | StoryFailure> {
  return read(fetchWith(token, `/api/classrooms/${encodeURIComponent(code)}/own-story`), OwnReply);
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
