import { isRoundOn } from '#shared/boards/stored-round.ts';
import { locationOf } from '#shared/classroom/recording-id.ts';
import type { ApiContext, ApiRoute } from '../context.ts';
import { jsonResponse } from '../json-response.ts';
import { ApiError, type RouteRequest } from '../route.ts';
import type { JourneyQuery } from '../stories/story-journeys.ts';
import { linkedReader, ownStoryIn, seatedReader, type Reader } from './stories.ts';

/**
 * One of a student's requests in slow motion, during or after the class. Free play stores only the last round's
 * senders, so there the student's own requests are followed by those of their node that nobody else is known to have
 * sent. The reply waits for a replay, which can take seconds in a large class.
 */
export const OWN_JOURNEY_ROUTE: ApiRoute = {
  method: 'GET',
  path: '/api/classrooms/:code/own-journey',
  access: 'student',
  handle: journeyHandler(seatedReader),
};

/** The same for the link to a student's story. */
export const LINKED_JOURNEY_ROUTE: ApiRoute = {
  method: 'GET',
  path: '/api/classes/:id/linked-journey',
  access: 'story-link',
  handle: journeyHandler(linkedReader),
};

/** Only the work before and after the replay is paced. Readers who wait for one must not hold up anybody's story. */
function journeyHandler(
  readerOf: (context: ApiContext, request: RouteRequest) => Promise<Reader>,
): ApiRoute['handle'] {
  return async (context, request) => {
    const { pacer, journeys } = context;
    const query = await pacer.run(async () =>
      queryOf(context, await readerOf(context, request), request.query),
    );
    const found = await journeys.find(query);
    return pacer.run(() => Promise.resolve(jsonResponse(found)));
  };
}

/** A student can ask only about a part of their own story. Throws ApiError. */
async function queryOf(
  { registry, stories }: ApiContext,
  reader: Reader,
  query: URLSearchParams,
): Promise<JourneyQuery> {
  const { stored, person } = reader;
  const chapter = query.get('chapter');
  if (chapter === null)
    throw new ApiError(400, 'malformed', "Add ?chapter= with the ID of a chapter in the student's story.");
  const prepared = await stories.of(stored);
  const part = (await ownStoryIn(prepared, reader)).parts.find((one) => one.chapter === chapter);
  // A deleted recording takes its chapters with it, but their IDs still name the act.
  const isInAct = (recording: string): boolean => chapter.startsWith(`${locationOf(recording).act}-`);
  const recording = part?.recording ?? stored.roster.clustersOf(person).findLast(isInAct);
  if (recording === undefined) throw unknownChapter();
  const header = await registry.store.firstLine(recording);
  if (header === undefined)
    throw new ApiError(410, 'recording-gone', "This round's recording has expired or was deleted.");
  if (part === undefined) throw unknownChapter();
  const scope = prepared.ownStories.scopeOf(part);
  if (scope === null) throw new ApiError(409, 'not-revealed', 'This chapter has no revealed round.');
  const sender = scope.board === 'plain' ? part.node : person;
  return {
    recording,
    header,
    scope,
    sender,
    request: query.get('request'),
    known: knownSenders(reader, recording),
  };
}

/** Free play stores the senders of its last round only, from its reveal on. */
function knownSenders({ stored, person }: Reader, recording: string): JourneyQuery['known'] {
  const round = stored.history.all[locationOf(recording).act - 1]?.round;
  const senders = isRoundOn(round, 'plain') ? round.state.senders?.[recording] : undefined;
  const byPerson = Object.entries(senders?.byPerson ?? {});
  return {
    own: byPerson.flatMap(([sender, sent]) => (sender === person ? sent : [])),
    others: byPerson.flatMap(([sender, sent]) => (sender === person ? [] : sent)),
  };
}

function unknownChapter(): ApiError {
  return new ApiError(
    404,
    'unknown-chapter',
    "The student's story has no such chapter. A round gets its chapter when it is revealed.",
  );
}
