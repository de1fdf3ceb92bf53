import * as v from 'valibot';
import { classroomOf } from '#shared/classroom/recording-id.ts';
import { formatRoomCode, parseRoomCode } from '#shared/classroom/room-code.ts';
import {
  CLASS_NAME_MAX,
  PROOFS_MAX,
  type ListedRecording,
  type Membership,
} from '#shared/wire/class-list.ts';
import { Token } from '#shared/wire/event.ts';
import { roleIn } from '#server/access/class-access.ts';
import { issueConsoleLink } from '#server/access/console-link.ts';
import { retentionOf, usageByClass, type ClassUsage } from '#server/retention/expiry.ts';
import { isId } from '#server/stores/recording-name.ts';
import { classArchive } from '../class-archive.ts';
import type { ApiContext, ApiRoute } from '../context.ts';
import { erased } from '../erased.ts';
import { noSuchClass } from '../errors.ts';
import { classById } from '../find-class.ts';
import { currentRecordings, describeClass, describeRecordings, idleRecordings } from '../listing.ts';
import { liveAmong } from '../live.ts';
import { IN_PLAYING_ORDER, NEWEST_FIRST, pageOf } from '../paging.ts';
import { readBody } from '../read-body.ts';
import { ApiError, ok, type ApiResponse, type RouteRequest } from '../route.ts';

const CLASSES_PER_PAGE = 20;
const RECORDINGS_PER_PAGE = 200;

export const CLASS_ROUTES: readonly ApiRoute[] = [
  {
    method: 'GET',
    path: '/api/classes',
    access: 'operator',
    doc: {
      request: `Lists the stored classes, most recently used first, in [pages](#paging) of ${CLASSES_PER_PAGE}.`,
      response: 'Returns `{classes, next}`, with each class as in the next route.',
    },
    async handle(context, { query }) {
      const all = usageByClass(await context.registry.store.list());
      const { items, next } = pageOf(all, NEWEST_FIRST, query, CLASSES_PER_PAGE);
      return ok({ classes: await Promise.all(items.map((usage) => describeClass(context, usage))), next });
    },
  },
  {
    method: 'GET',
    path: '/api/classes/:id',
    access: 'member',
    doc: {
      request: 'Describes a class, without its room code or the names of its students.',
      response: [
        '| Field | Meaning |',
        '|---|---|',
        '| `id`, `name` | Its ID, and the name that its instructor gave it or `null`. |',
        '| `opened`, `touched`, `expires` | When it was opened and last used, and when it expires unless it is used again. `expires` is `null` if the class is [kept until it is deleted](../operating/backup.md#old-recordings). |',
        '| `keepDays`, `keepDaysMin`, `keepDaysMax` | How many days it is kept after its last use, and the range that this server allows. They are `null` if `expires` is. |',
        '| `asksStudentIds` | Whether it asks students for their ID when they join. |',
        '| `students`, `rounds` | How many students have taken part, and the IDs of the ready rounds that it played, such as `split-brain`. |',
        '| `lessons`, `system` | The titles of its lessons, and the system that it began with. |',
        '| `recordings`, `bytes`, `latest` | The number of its recordings, their total size, and the ID of the one written last. |',
        '| `live`, `damaged` | Whether it is running, and whether a recording is known to be damaged. |',
      ].join('\n'),
      errors: '404 `not-found`',
    },
    handle: async (context, { param }) => ok(await describeClass(context, await usageOf(context, param))),
  },
  {
    method: 'GET',
    path: '/api/classes/:id/recordings',
    access: 'member',
    doc: {
      request: `Lists a class's recordings by act and cluster, in [pages](#paging) of ${RECORDINGS_PER_PAGE}.`,
      response:
        'Returns `{recordings, next}`, as [`GET /api/recordings`](#get-apirecordings) does. Each also has `idle`, which is true if its act ended without a request or fault. Those from which the class will continue have `isCurrent: true`.',
      errors: '404 `not-found`',
    },
    async handle(context, { param, query }) {
      const { recordings } = await usageOf(context, param);
      const { items, next } = pageOf(recordings, IN_PLAYING_ORDER, query, RECORDINGS_PER_PAGE);
      const live = await liveAmong(
        recordings.map(({ id }) => id),
        context.registry,
        context.owners,
      );
      const idle = await idleRecordings(context, param);
      const listed = await describeRecordings(context, items, live);
      const current = await currentRecordings(context, param);
      const withActFacts = (one: ListedRecording): ListedRecording => ({
        ...one,
        idle: idle.has(one.id),
        ...(current.includes(one.id) && { isCurrent: true }),
      });
      return ok({ recordings: listed.map(withActFacts), next });
    },
  },
  {
    method: 'PATCH',
    path: '/api/classes/:id',
    access: 'instructor',
    doc: {
      request: `Changes a class's settings. Send any of \`name\` (up to ${CLASS_NAME_MAX} characters), \`keepDays\` and \`asksStudentIds\` (a boolean). For the first two, \`null\` restores the default. \`keepDays\` has no effect on a class that does not expire.`,
      response: 'Returns the class.',
      errors: "400 `malformed`, 400 `refused` (`keepDays` is outside the server's range)",
    },
    handle: changeClass,
  },
  {
    method: 'GET',
    path: '/api/classes/:id/export',
    access: 'instructor',
    doc: {
      request: 'Downloads a whole class, even while it is running.',
      response:
        "Returns a ZIP file with `class.json` (the export's `version`, which is 1, the class and its acts), `questions.json` and `gradebook.json` (both with students' names, the gradebook also with their student IDs), and every recording in `recordings/`. Recordings are checked as they are sent: `warnings` in `class.json`, and `WARNINGS.txt`, name any that are damaged or missing.",
    },
    handle: exportClass,
  },
  {
    method: 'DELETE',
    path: '/api/classes/:id',
    access: 'instructor',
    doc: {
      request:
        'Permanently deletes a class with all its recordings, names and votes. A running class is ended.',
      response: 'Returns 204.',
    },
    async handle(context, { param }) {
      const { id, recordings } = await usageOf(context, param);
      await context.registry.removeClass(id);
      for (const recording of recordings) context.headers.forget(recording.id);
      return erased(context);
    },
  },
  {
    method: 'POST',
    path: '/api/classes/:id/link',
    access: 'password',
    doc: {
      request:
        'Recovers a lost private link by issuing a new one. The old link stops working once a console connects with the new one.',
      response: 'Returns 201 with `{code, id, secret, consoleUrl, screenUrl, joinUrl}`.',
      errors: '403 `not-allowed` (the server has no password), 404 `not-found`',
    },
    async handle(context, { param }) {
      const { id } = await usageOf(context, param);
      const link = await context.registry.edit(id, issueConsoleLink);
      if (link === null) throw noSuchClass();
      context.log.warn({ classroom: id }, 'issued a new private link to a signed-in instructor');
      return { status: 201, json: link };
    },
  },
  /**
   * Finds out which of a browser's secrets and seat tokens belongs to a class. An unknown class looks like one that
   * none of them matches.
   */
  {
    method: 'POST',
    path: '/api/classes/:id/membership',
    access: 'anyone',
    handle: findMembership,
  },
];

const Changes = v.strictObject({
  name: v.nullish(
    v.pipe(
      v.string(),
      // One line, without the characters that reverse the text around it.
      v.transform((name) => name.replace(/[\s\p{Cc}\u202A-\u202E\u2066-\u2069]+/gu, ' ').trim()),
      v.maxLength(CLASS_NAME_MAX, `may have at most ${CLASS_NAME_MAX} characters`),
      v.transform((name) => (name === '' ? null : name)),
    ),
  ),
  keepDays: v.nullish(v.pipe(v.number(), v.integer('must be a whole number of days'))),
  asksStudentIds: v.optional(v.boolean()),
});
const Proofs = v.strictObject({ proofs: v.pipe(v.array(Token), v.maxLength(PROOFS_MAX)) });

/** Throws ApiError if the class has no recordings. */
async function usageOf({ registry }: ApiContext, id: string): Promise<ClassUsage> {
  const isClassId = isId(id) && classroomOf(id) === id;
  const [usage] = isClassId ? usageByClass(await registry.recordingsOf(id)) : [];
  if (usage === undefined) throw noSuchClass();
  return usage;
}

async function changeClass(context: ApiContext, request: RouteRequest): Promise<ApiResponse> {
  const changes = await readBody(request, Changes);
  const policy = retentionOf(context.config);
  // This range contains that of joined classes, on which a choice outside their own has no effect.
  const { days, maxDays } = policy.unjoined;
  const keepDays = changes.keepDays ?? days;
  if (keepDays < days || keepDays > maxDays) {
    const allowed =
      maxDays > days ? `accepts ${days} to ${maxDays} days` : 'does not allow keeping a class longer';
    const hint =
      policy.joined === null ? ' A class that a student has joined is kept until you delete it.' : '';
    throw new ApiError(400, 'refused', `keepDays: this server ${allowed}.${hint}`);
  }
  const usage = await usageOf(context, request.param);
  await context.registry.edit(usage.id, ({ details }) => details.set(changes));
  return ok(await describeClass(context, usage));
}

async function exportClass(context: ApiContext, { param }: RouteRequest): Promise<ApiResponse> {
  const usage = await usageOf(context, param);
  const stored = await classById(context.registry, usage.id);
  if (stored === null) throw noSuchClass();
  const ids = usage.recordings.map(({ id }) => id).sort();
  return {
    status: 200,
    headers: {
      'Content-Type': 'application/zip',
      'Content-Disposition': `attachment; filename="quorum-call-${usage.id}.zip"`,
    },
    stream: classArchive(context, stored, await describeClass(context, usage), ids),
  };
}

async function findMembership({ registry }: ApiContext, request: RouteRequest): Promise<ApiResponse> {
  const { proofs } = await readBody(request, Proofs);
  const stored = await classById(registry, request.param);
  const code = parseRoomCode(stored?.code ?? '');
  const found = proofs.flatMap((proof): Membership[] => {
    const role = roleIn(stored, proof);
    return role === null || code === null ? [] : [{ role, proof, code: formatRoomCode(code) }];
  });
  // A teacher may also have joined the class as a student.
  return ok({ membership: found.find(({ role }) => role === 'instructor') ?? found[0] ?? null });
}
