import type { ClassOverview } from '#shared/wire/class-overview.ts';
import type { ClassProgress } from '#shared/wire/class-progress.ts';
import { realClock, sleep } from '#server/base/clock.ts';
import { progressOf } from '#server/classrooms/views/class-progress.ts';
import { overviewOf } from '#server/classrooms/views/overview/class-overview.ts';
import type { ApiRoute } from '../context.ts';
import { actTimesOf } from '../dated-gradebook.ts';
import { noSuchRoom } from '../errors.ts';
import { classByCode } from '../find-class.ts';
import { ok } from '../route.ts';
import { isClassOver } from '../stories/stories.ts';

/** What a returning teacher's pages say about a class. */
export const OVERVIEW_ROUTES: readonly ApiRoute[] = [
  {
    method: 'GET',
    path: '/api/classrooms/:code/progress',
    access: 'instructor',
    doc: {
      request: 'Says how far a class has come, without resuming it.',
      response:
        'Returns `{id, name, opened, lastTaught, lastMeeting, students, isOver, given, furthest, current}`. `lastTaught` is when students last answered or played, and `lastMeeting` when their latest [meeting](grade-files.md#meetings) began; both can be `null`. `given` and `furthest` are [as above](#get-apiclassroomscodegiven). `current` is `{part, isFinished}` for the lesson or live round on the wall, and `null` in free play.',
      errors: '403 `not-allowed`, 404 `no-room`',
    },
    async handle(context, request) {
      const stored = await classByCode(context, request);
      if (stored === null) throw noSuchRoom();
      const opened = (await context.headers.get(stored.id))?.opened ?? null;
      const isOver = isClassOver(context.registry, stored);
      return ok({ ...progressOf(stored), opened, isOver } satisfies ClassProgress);
    },
  },
  {
    method: 'GET',
    path: '/api/classrooms/:code/overview',
    access: 'instructor',
    doc: {
      request: 'Summarises the gradebook without names.',
      response:
        'Returns `{missed, scores, meetings, isReplayPublic}` in the form of `shared/wire/class-overview.ts`. `missed` has up to three questions that most students got wrong in their first vote, leaving out those that at least 85% got right. `scores` has the counts of every marked question, and `meetings` the acts and the attendance of each [meeting](grade-files.md#meetings). A student with two rows in the gradebook counts once. The reply has `unsafeDesigns` if most students designed quorums that allow a stale read. That, and a missed question, can have `followUp`: the cue that asks it again or asks a fresh case.',
      errors: '403 `not-allowed`, 404 `no-room`',
    },
    async handle(context, request) {
      const stored = await classByCode(context, request);
      if (stored === null) throw noSuchRoom();
      const overview = await overviewOf(stored, {
        actTimes: await actTimesOf(stored, context.headers),
        // Turns of the event loop pass in real time, even if the classes use another clock.
        pause: () => sleep(realClock, 0),
      });
      return ok({ ...overview, isReplayPublic: !context.signIn.isRequired } satisfies ClassOverview);
    },
  },
];
