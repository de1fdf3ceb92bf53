import { belongingOf } from '../../../shared/classroom/recording-id.ts';
import type { RecordedLesson } from '../../../shared/wire/recorded-lesson.ts';
import { isoTime } from '../../clock.ts';
import { isId } from '../../stores/recording-name.ts';
import type { ApiContext, ApiRoute } from '../context.ts';
import { tooManyGuesses } from '../errors.ts';
import { classroomFileOf } from '../lesson-titles.ts';
import { liveAmong } from '../live.ts';
import { ApiError, ok, type ApiResponse, type RouteRequest } from '../route.ts';

const LISTED_MAX = 500;

export const RECORDING_ROUTES: readonly ApiRoute[] = [
  {
    method: 'GET',
    path: '/api/recordings',
    access: 'anyone',
    doc: {
      request: 'Lists the newest 500 recordings. Older ones are still available by ID.',
      response:
        'Returns `{recordings}`. Each has `id`, `classroom`, `act`, `cluster`, `lesson` (`{id, title}` or `null`), `system`, `workload`, `nodes`, `opened`, `touched`, `bytes`, `live` and `damaged` (a message or `null`).',
    },
    handle: listRecordings,
  },
  {
    method: 'GET',
    path: '/api/recordings/:id',
    access: 'anyone',
    doc: {
      request:
        'Downloads a recording, even while it is being written. If it is known to be damaged, you get the lines before the damage; add `?whole` for the entire file.',
      response: 'Returns a [recording](formats.md#recording) as `application/x-ndjson`.',
      errors: '404 `not-found`',
    },
    handle: downloadRecording,
  },
  {
    method: 'GET',
    path: '/api/recordings/:id/lesson',
    access: 'anyone',
    doc: {
      request: 'Says which lesson a recording belongs to.',
      response:
        'Returns `{lesson: {id, title, captions}}`. `captions` is `null` if none were stored. `lesson` is `null` for free play or an unknown ID.',
    },
    handle: describeLesson,
  },
  {
    method: 'DELETE',
    path: '/api/recordings/:id',
    access: 'instructor',
    doc: {
      request:
        "Deletes a recording permanently, and stops its cluster if it is running. Deleting a classroom's last recording also deletes its names and votes.",
      response: 'Returns 204.',
      errors: '403 `not-allowed` (a wrong secret or no such classroom)',
    },
    handle: deleteRecording,
  },
];

async function listRecordings({ registry, owners, headers, titles }: ApiContext): Promise<ApiResponse> {
  const stored = await registry.store.list(LISTED_MAX);
  const ids = stored.map(({ id }) => id);
  const live = await liveAmong(ids, registry, owners);
  const lessons = await titles.of(ids);
  const recordings = [];
  for (const { id, bytes, touched } of stored) {
    const header = await headers.get(id);
    if (header === null) continue;
    const { system, workload, opened, nodes } = header;
    recordings.push({
      id,
      ...belongingOf(id),
      lesson: lessons.get(id) ?? null,
      system,
      workload,
      opened,
      nodes: nodes.length,
      bytes,
      touched: isoTime(touched),
      live: live.has(id),
      damaged: registry.damaged.get(id)?.message ?? null,
    });
  }
  return ok({ recordings });
}

async function downloadRecording(
  { registry }: ApiContext,
  { param: id, query }: RouteRequest,
): Promise<ApiResponse> {
  // If no line is valid, the whole file is sent so that the damage can be inspected.
  const valid = query.has('whole') ? 0 : (registry.damaged.get(id)?.bytes ?? 0);
  const found = await registry.store.read(id, valid === 0 ? null : valid);
  if (found === undefined) throw new ApiError(404, 'not-found', 'there is no recording with this id');
  const headers = {
    'Content-Type': 'application/x-ndjson',
    'Content-Disposition': `attachment; filename="quorum-call-${id}.jsonl"`,
    'Content-Length': String(found.size),
  };
  return { status: 200, headers, stream: found.bytes };
}

async function describeLesson({ registry }: ApiContext, { param: id }: RouteRequest): Promise<ApiResponse> {
  const { act } = belongingOf(id);
  const history = isId(id) ? (await classroomFileOf(registry, id))?.history : undefined;
  const label = history?.lessonOf(act) ?? null;
  const lesson: RecordedLesson | null = label && {
    id: label.id,
    title: label.title,
    captions: history?.captionsOf(act) ?? null,
  };
  return ok({ lesson });
}

async function deleteRecording(
  { registry, guard, headers }: ApiContext,
  { param: id, address, bearer }: RouteRequest,
): Promise<ApiResponse> {
  if (!guard.isOpen(address)) throw tooManyGuesses();
  const stored = isId(id) ? await classroomFileOf(registry, id) : null;
  if (stored === null || bearer === null || !stored.keys.isInstructor(bearer)) {
    await guard.failed(address);
    throw new ApiError(403, 'not-allowed', "this needs the instructor's secret of that very classroom");
  }
  await registry.remove(id);
  headers.forget(id);
  return { status: 204 };
}
