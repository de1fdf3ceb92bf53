import { pipeline } from 'node:stream/promises';
import { Readable } from 'node:stream';
import { Router } from 'express';
import { belongingOf } from '../../shared/classroom/recording-id.ts';
import { readHeader } from '../../shared/recording/read.ts';
import type { Header } from '../../shared/engine/header.ts';
import type { RecordedLesson } from '../../shared/wire/recorded-lesson.ts';
import type { Registry } from '../registry/registry.ts';
import { isoTime } from '../clock.ts';
import { addressOf, type CodeGuard } from '../guard.ts';
import type { Config } from '../config.ts';
import { isId } from '../stores/recording-name.ts';
import type { SharedOwners } from '../owners/owners.ts';
import { StoreError } from '../stores/store.ts';
import { bearerOf } from './bearer.ts';
import { sendError } from './errors.ts';
import { classroomFileOf, LessonTitles } from './lesson-titles.ts';
import { liveAmong } from './live.ts';

/** The newest so many are listed; the others are still there by their id. */
const LISTED_MAX = 500;

export interface RecordingParts {
  readonly registry: Registry;
  readonly guard: CodeGuard;
  readonly config: Config;
  /** Null where this is the only server. */
  readonly owners: SharedOwners | null;
}

/** Recordings, finished and growing. There is no name in any of them. */
export function recordingRoutes({ registry, guard, config, owners }: RecordingParts): Router {
  const router = Router();
  const headers = new HeaderCache(registry);
  const titles = new LessonTitles(registry);

  router.get('/recordings', async (_request, response) => {
    const stored = await registry.store.list(LISTED_MAX);
    const ids = stored.map(({ id }) => id);
    const live = await liveAmong(ids, registry, owners);
    const lessons = await titles.of(ids);
    const recordings = [];
    for (const { id, bytes, touched } of stored) {
      const header = await headers.get(id);
      if (header === null) continue;
      const { system, workload, opened, nodes } = header;
      const damaged = registry.damaged.get(id)?.message ?? null;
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
        damaged,
      });
    }
    response.json({ recordings });
  });

  router.get('/recordings/:id', async (request, response) => {
    const id = request.params.id;
    // The lines before its damage, or all as it is: for who wants to see the damage, and where no line is valid here.
    const valid = 'whole' in request.query ? 0 : (registry.damaged.get(id)?.bytes ?? 0);
    const found = await registry.store.read(id, valid === 0 ? null : valid);
    if (found === undefined)
      return sendError(response, 404, 'not-found', 'there is no recording with this id');
    response.type('application/x-ndjson');
    response.set('Content-Disposition', `attachment; filename="quorum-call-${id}.jsonl"`);
    response.set('Cache-Control', 'no-store');
    response.set('Content-Length', String(found.size));
    try {
      await pipeline(Readable.from(found.bytes), response);
    } catch {
      // The reader went away, or the file did; a length that is not reached tells a reader who is still there.
      response.destroy();
    }
  });

  router.get('/recordings/:id/lesson', async (request, response) => {
    const id = request.params.id;
    const { act } = belongingOf(id);
    const history = isId(id) ? (await classroomFileOf(registry, id))?.history : undefined;
    const label = history?.lessonOf(act) ?? null;
    const lesson: RecordedLesson | null = label && {
      id: label.id,
      title: label.title,
      captions: history?.captionsOf(act) ?? null,
    };
    response.json({ lesson });
  });

  router.delete('/recordings/:id', async (request, response) => {
    const id = request.params.id;
    const address = addressOf(request, config.TRUSTED_PROXIES);
    if (!guard.isOpen(address)) return sendError(response, 429, 'too-fast', 'wait a minute');
    const stored = isId(id) ? await classroomFileOf(registry, id) : null;
    const secret = bearerOf(request);
    if (stored === null || secret === null || !stored.keys.isInstructor(secret)) {
      await guard.failed(address);
      return sendError(
        response,
        403,
        'not-allowed',
        "this needs the instructor's secret of that very classroom",
      );
    }
    await registry.remove(id);
    headers.forget(id);
    response.status(204).end();
  });

  return router;
}

/** First lines, which never change: a list of five hundred must not read five hundred files each time. */
class HeaderCache {
  readonly #registry: Registry;
  readonly #known = new Map<string, Header | null>();

  constructor(registry: Registry) {
    this.#registry = registry;
  }

  async get(id: string): Promise<Header | null> {
    const known = this.#known.get(id);
    if (known !== undefined) return known;
    let line: string | undefined;
    try {
      line = await this.#registry.store.firstLine(id);
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      // One that the disk does not give must not hide the others. It is in the log once.
      await this.#registry.damaged.addFailure(id, error);
      return null;
    }
    const header = line === undefined ? null : readHeader(line);
    if (this.#known.size >= 2 * LISTED_MAX) this.#known.clear();
    this.#known.set(id, header);
    return header;
  }

  forget(id: string): void {
    this.#known.delete(id);
  }
}
