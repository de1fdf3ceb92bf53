import type { ClassOverview } from '#shared/wire/class-overview.ts';
import type { ClassProgress } from '#shared/wire/class-progress.ts';
import { progressOf } from '#server/classrooms/views/class-progress.ts';
import { overviewOf } from '#server/classrooms/views/overview/class-overview.ts';
import type { ApiRoute } from '../context.ts';
import { actTimesOf } from '../marks-scope.ts';
import { noSuchRoom } from '../errors.ts';
import { classByCode } from '../find-class.ts';
import { ok } from '../route.ts';
import { isClassOver } from '../stories/stories.ts';

/** What a returning teacher's pages say about a class. */
export const OVERVIEW_ROUTES: readonly ApiRoute[] = [
  /**
   * Says how far a class has come, without resuming it. `lastTaught` is when students last answered or played, and
   * `lastMeeting` when their latest meeting began.
   */
  {
    method: 'GET',
    path: '/api/classrooms/:code/progress',
    access: 'instructor',
    async handle(context, request) {
      const stored = await classByCode(context, request);
      if (stored === null) throw noSuchRoom();
      const opened = (await context.headers.get(stored.id))?.opened ?? null;
      const isOver = isClassOver(context.registry, stored);
      return ok({ ...progressOf(stored), opened, isOver } satisfies ClassProgress);
    },
  },
  /** Summarises the marks without names. */
  {
    method: 'GET',
    path: '/api/classrooms/:code/overview',
    access: 'instructor',
    async handle(context, request) {
      const stored = await classByCode(context, request);
      if (stored === null) throw noSuchRoom();
      const overview = overviewOf(stored, await actTimesOf(stored, context.headers));
      return ok({ ...overview, isReplayPublic: !context.signIn.isRequired } satisfies ClassOverview);
    },
  },
];
