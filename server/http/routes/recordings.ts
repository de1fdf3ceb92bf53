import { classroomOf, locationOf } from '#shared/classroom/recording-id.ts';
import type { RecordedLesson } from '#shared/wire/recorded-lesson.ts';
import type { ApiContext, ApiRoute } from '../context.ts';
import { erased } from '../erased.ts';
import { classById } from '../find-class.ts';
import { describeRecordings } from '../listing.ts';
import { liveAmong } from '../live.ts';
import { NEWEST_FIRST, pageOf } from '../paging.ts';
import { ApiError, ok, type ApiResponse, type RouteRequest } from '../route.ts';

const PAGE_SIZE = 500;

export const RECORDING_ROUTES: readonly ApiRoute[] = [
  {
    method: 'GET',
    path: '/api/recordings',
    access: 'operator',
    doc: {
      request:
        'Lists the recordings of all classes, most recently written first, in [pages](#paging) of 500.',
      response:
        'Returns `{recordings, next}`. Each has `id`, `classroom`, `act`, `cluster`, `lesson` (`{id, title}` or `null`), `system`, `workload`, `nodes`, `opened`, `touched`, `bytes`, `live` and `damaged` (a message or `null`). Three regions, the reads round and the shop also have `setup`.',
    },
    handle: listRecordings,
  },
  {
    method: 'GET',
    path: '/api/recordings/:id',
    access: 'member',
    doc: {
      request:
        'Downloads a recording, even while it is being written. If it is known to be damaged, you get the lines before the damage; add `?whole` for the entire file.',
      response: 'Returns a [recording](formats.md#recording) as `application/x-ndjson`.',
      errors: '404 `not-found`',
    },
    handle: downloadRecording,
  },
  /** The lesson that a recording belongs to, with its captions. It is null for free play or an unknown ID. */
  {
    method: 'GET',
    path: '/api/recordings/:id/lesson',
    access: 'member',
    handle: describeLesson,
  },
  {
    method: 'DELETE',
    path: '/api/recordings/:id',
    access: 'instructor',
    doc: {
      request:
        "Deletes a recording permanently, and stops its cluster if it is running. A class ends for good once all its recordings with `isCurrent` are deleted. Deleting a classroom's last recording also deletes its names and votes.",
      response: 'Returns 204.',
      errors: '403 `not-allowed` (a wrong secret or no such classroom)',
    },
    handle: deleteRecording,
  },
];

async function listRecordings(context: ApiContext, { query }: RouteRequest): Promise<ApiResponse> {
  const { registry, owners } = context;
  const { items, next } = pageOf(await registry.store.list(), NEWEST_FIRST, query, PAGE_SIZE);
  const live = await liveAmong(
    items.map(({ id }) => id),
    registry,
    owners,
  );
  return ok({ recordings: await describeRecordings(context, items, live), next });
}

async function downloadRecording(
  { registry }: ApiContext,
  { param: id, query }: RouteRequest,
): Promise<ApiResponse> {
  // If no line is valid, the whole file is sent so that the damage can be inspected.
  const valid = query.has('whole') ? 0 : (registry.damaged.get(id)?.bytes ?? 0);
  const found = await registry.store.read(id, valid === 0 ? null : valid);
  if (found === undefined) throw new ApiError(404, 'not-found', 'There is no recording with this ID.');
  const headers = {
    'Content-Type': 'application/x-ndjson',
    'Content-Disposition': `attachment; filename="quorum-call-${id}.jsonl"`,
    'Content-Length': String(found.size),
  };
  return { status: 200, headers, stream: found.bytes };
}

async function describeLesson({ registry }: ApiContext, { param: id }: RouteRequest): Promise<ApiResponse> {
  const { act } = locationOf(id);
  const history = (await classById(registry, id))?.history;
  const label = history?.lessonOf(act) ?? null;
  const lesson: RecordedLesson | null = label && {
    id: label.id,
    title: label.title,
    captions: history?.captionsOf(act) ?? null,
  };
  return ok({ lesson });
}

async function deleteRecording(
  { registry, headers, stories }: ApiContext,
  { param: id }: RouteRequest,
): Promise<ApiResponse> {
  await registry.remove(id);
  headers.forget(id);
  stories.forget(classroomOf(id));
  return erased({ registry });
}
