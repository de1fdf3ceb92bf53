import type { ApiRoute } from '../context.ts';
import { noSuchClass, noSuchRoom } from '../errors.ts';
import { classByCode, classById } from '../find-class.ts';
import { jsonResponse } from '../json-response.ts';

export const CLASS_STORY_ROUTE: ApiRoute = {
  method: 'GET',
  path: '/api/classes/:id/story',
  access: 'member',
  isPaced: true,
  doc: {
    request: 'Tells what a class has done so far: its rounds, lessons, free play and comparisons.',
    response:
      "Returns `{id, opened, isOver, chapters}` in the form of `shared/story/model.ts`, without anybody's name or answers. While a chapter's `state` is `preparing`, ask again in a second.",
    errors: '404 `not-found`, 503 `overloaded`',
  },
  async handle({ registry, stories }, { param }) {
    const stored = await classById(registry, param);
    if (stored === null) throw noSuchClass();
    return (await stories.of(stored)).response;
  },
};

export const OWN_STORY_ROUTE: ApiRoute = {
  method: 'GET',
  path: '/api/classrooms/:code/own-story',
  access: 'student',
  isPaced: true,
  doc: {
    request: "Returns a student's own part in their class's story.",
    response:
      "Returns `{id, name, painter, questions, parts, isPreparing}` in the form of `shared/story/model.ts`: the class's ID, their answers and marks, and their seat and strokes in each chapter. If a lesson or free play shows another cluster, the part has their own in `cluster`. While `isPreparing` is true, ask again in a second.",
    errors: '403 `not-allowed`, 404 `no-room`, 503 `overloaded`',
  },
  async handle(context, request) {
    const stored = await classByCode(context, request);
    const person = stored?.roster.find(request.bearer ?? '') ?? null;
    if (stored === null || person === null) throw noSuchRoom();
    const { ownStories, runsOf } = await context.stories.of(stored);
    const runs = await runsOf(ownStories.replayedPlaces(stored.roster.placesOf(person)));
    // The prepared story may be older than this student's name and seat.
    return jsonResponse(ownStories.of({ stored, person, runs }));
  },
};
