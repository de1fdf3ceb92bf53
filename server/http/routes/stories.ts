import type { OwnStory } from '#shared/story/model.ts';
import type { OwnClass } from '#shared/wire/class-list.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import { coverRound } from '#server/classrooms/views/story/cover.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { ApiContext, ApiRoute } from '../context.ts';
import { noSuchClass, noSuchRoom } from '../errors.ts';
import { classByCode, classById } from '../find-class.ts';
import { jsonResponse } from '../json-response.ts';
import { ok, type RouteRequest } from '../route.ts';
import { isClassOver, type PreparedStory } from '../stories/stories.ts';

export type Reader = { readonly stored: StoredClassroom; readonly person: PersonId };

/**
 * What a class has done so far, without any student's name or answers. While a chapter is `preparing`, the page asks
 * again.
 */
export const CLASS_STORY_ROUTE: ApiRoute = {
  method: 'GET',
  path: '/api/classes/:id/story',
  access: 'member',
  isPaced: true,
  async handle({ registry, stories }, { param }) {
    const stored = await classById(registry, param);
    if (stored === null) throw noSuchClass();
    return (await stories.of(stored)).response;
  },
};

/**
 * The class's latest revealed picture, for a list of classes. It replays nothing, and skips hidden pictures and deleted
 * recordings.
 */
export const CLASS_COVER_ROUTE: ApiRoute = {
  method: 'GET',
  path: '/api/classes/:id/cover',
  access: 'member',
  isPaced: true,
  async handle({ registry }, { param }) {
    const stored = await classById(registry, param);
    if (stored === null) throw noSuchClass();
    const isStored = async (id: string): Promise<boolean> =>
      (await registry.store.firstLine(id)) !== undefined;
    return jsonResponse({ round: await coverRound(stored.history.all, isStored) });
  },
};

/** Opens the link to a student's story, which leaves out the class's name. */
export const LINKED_STORY_ROUTE: ApiRoute = {
  method: 'GET',
  path: '/api/classes/:id/linked-story',
  access: 'story-link',
  isPaced: true,
  async handle(context, request) {
    const reader = await linkedReader(context, request);
    const prepared = await context.stories.of(reader.stored);
    return jsonResponse({ story: prepared.story, own: await ownStoryIn(prepared, reader) });
  },
};

/** Revokes the link to a student's story, with that link's key. */
export const REVOKE_LINK_ROUTE: ApiRoute = {
  method: 'DELETE',
  path: '/api/classes/:id/linked-story',
  access: 'story-link',
  async handle(context, request) {
    const { stored, person } = await linkedReader(context, request);
    await context.registry.edit(stored.id, ({ roster }) => roster.storyKeys.revoke(person));
    return { status: 204 };
  },
};

export const OWN_STORY_ROUTES: readonly ApiRoute[] = [
  /** Says which class a seat token belongs to, without replaying anything. */
  {
    method: 'GET',
    path: '/api/classrooms/:code/own-class',
    access: 'student',
    isPaced: true,
    async handle(context, request) {
      const { stored, person } = await seatedReader(context, request);
      return ok({
        id: stored.id,
        name: stored.details.current.name ?? null,
        opened: (await context.headers.get(stored.id))?.opened ?? null,
        isOver: isClassOver(context.registry, stored),
        studentName: stored.roster.nameOf(person) ?? '',
      } satisfies OwnClass);
    },
  },
  /**
   * A student's answers and marks, and their seat and strokes in each chapter. While `isPreparing` is true, the page
   * asks again.
   */
  {
    method: 'GET',
    path: '/api/classrooms/:code/own-story',
    access: 'student',
    isPaced: true,
    async handle(context, request) {
      const reader = await seatedReader(context, request);
      return jsonResponse(await ownStoryIn(await context.stories.of(reader.stored), reader));
    },
  },
  /**
   * Creates the link to a student's story, which is the same each time. It outlasts their seat, and stops working when
   * it is revoked, they are erased or the class's names expire.
   */
  {
    method: 'POST',
    path: '/api/classrooms/:code/story-link',
    access: 'student',
    async handle(context, request) {
      const { id } = (await seatedReader(context, request)).stored;
      const key = await context.registry.edit(id, ({ roster }) =>
        roster.storyKeys.issue(request.bearer ?? ''),
      );
      if (key === null) throw noSuchRoom();
      return ok({ id, key });
    },
  },
];

/** The student whose seat token a request has. Throws ApiError. */
export async function seatedReader(context: ApiContext, request: RouteRequest): Promise<Reader> {
  const stored = await classByCode(context, request);
  const person = stored?.roster.find(request.bearer ?? '') ?? null;
  if (stored === null || person === null) throw noSuchRoom();
  return { stored, person };
}

/** The student whose story link a request has. Throws ApiError. */
export async function linkedReader(
  { registry }: ApiContext,
  { param, bearer }: RouteRequest,
): Promise<Reader> {
  const stored = await classById(registry, param);
  const person = stored?.roster.storyKeys.find(bearer ?? '') ?? null;
  if (stored === null || person === null) throw noSuchClass();
  return { stored, person };
}

export async function ownStoryIn(
  { ownStories, runsOf }: PreparedStory,
  { stored, person }: Reader,
): Promise<OwnStory> {
  const runs = await runsOf(ownStories.replayedPlaces(stored.roster.placesOf(person)));
  // The prepared story may be older than this student's name and seat.
  return ownStories.of({ stored, person, runs });
}
