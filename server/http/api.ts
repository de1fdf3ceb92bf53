import { Router, type Request, type Response } from 'express';
import * as v from 'valibot';
import type { LessonFacts } from '../../shared/teaching/lesson.ts';
import { parseRoomCode, formatRoomCode } from '../../shared/classroom/room-code.ts';
import { currentEngine } from '../../shared/engine/engines.ts';
import { english } from '../../shared/lessons/english/index.ts';
import { LESSONS } from '../../shared/lessons/index.ts';
import { Script } from '../../shared/simulate/script.ts';
import { hasMembership, type System } from '../../shared/systems/system.ts';
import { TooManyClassrooms } from '../registry/not-now.ts';
import { OpeningError } from '../classrooms/setup/opening-error.ts';
import { openingFrom, openingWithLesson } from '../classrooms/setup/opening-form.ts';
import type { LessonLibrary } from '../classrooms/teaching/lesson-library.ts';
import type { Registry } from '../registry/registry.ts';
import type { Clock } from '../clock.ts';
import type { Config } from '../config.ts';
import { addressOf, type CodeGuard } from '../guard.ts';
import { KeyedBuckets } from '../limits.ts';
import { StoreError } from '../stores/store.ts';
import { addressesOf } from './class-addresses.ts';
import { sendError } from './errors.ts';
import { loadLesson, lessonBody } from './lesson-upload.ts';
import { lookUp } from './look-up.ts';

export interface ApiParts {
  readonly config: Config;
  readonly clock: Clock;
  readonly registry: Registry;
  readonly guard: CodeGuard;
  readonly library: LessonLibrary;
  /** Why no further classroom can be taken on now; null when it can. */
  readonly overload: () => string | null;
}

/** The ID of a built-in lesson, or a lesson file. */
const WithLesson = v.strictObject({ lesson: v.unknown() });

/** Opening classrooms and finding them. */
export function classroomRoutes(parts: ApiParts): Router {
  const { config, clock, registry, guard } = parts;
  const router = Router();
  const creations = new KeyedBuckets(config.CREATE_PER_HOUR / 3600, config.CREATE_PER_HOUR);

  router.get('/systems', (_request, response) => {
    response.json({ systems: currentEngine.systems.map(describeSystem), workloads: currentEngine.workloads });
  });

  router.get('/lessons', (_request, response) => {
    response.json({ lessons: LESSONS.map(describeLesson) });
  });

  router.get('/lessons/:id', (request, response) => {
    const facts = LESSONS.find(({ id }) => id === request.params.id);
    if (facts === undefined)
      return sendError(response, 404, 'not-found', 'there is no lesson with this name');
    response.json({ ...facts, words: english[facts.id] });
  });

  router.post('/classrooms', lessonBody(), async (request, response) => {
    const overload = parts.overload();
    if (overload !== null) return sendError(response, 503, 'overloaded', overload);
    try {
      const given = v.safeParse(WithLesson, request.body);
      const lesson = given.success ? await loadLesson(parts, given.output.lesson, response) : undefined;
      if (lesson === null) return;
      const { header, beginning } =
        lesson === undefined
          ? openingFrom(request.body, config.MAX_NODES, clock.wall())
          : openingWithLesson(lesson, config.MAX_NODES, clock.wall());
      if (!creations.take(addressOf(request, config.TRUSTED_PROXIES), clock.now())) {
        return sendError(
          response,
          429,
          'too-fast',
          'too many classrooms were opened from this address: wait a while',
        );
      }
      const { code, secret } = await registry.create(header, beginning);
      const addresses = addressesOf(code, secret);
      response.status(201).json({ code: formatRoomCode(code), id: header.id, secret, ...addresses });
    } catch (error) {
      if (error instanceof OpeningError) return sendError(response, 400, 'refused', error.message);
      if (error instanceof TooManyClassrooms) return sendError(response, 503, 'crowded', error.message);
      if (error instanceof StoreError) return sendError(response, 503, 'cannot-record', error.message);
      throw error;
    }
  });

  router.get('/classrooms/:code', async (request, response) => {
    await describeClassroom(request, response, registry, guard, addressOf(request, config.TRUSTED_PROXIES));
  });

  return router;
}

async function describeClassroom(
  request: Request,
  response: Response,
  registry: Registry,
  guard: CodeGuard,
  address: string,
): Promise<void> {
  if (!guard.isOpen(address)) {
    return sendError(response, 429, 'too-fast', 'too many wrong codes: wait a minute');
  }
  const typed = request.params['code'];
  const code = typeof typed === 'string' ? parseRoomCode(typed) : null;
  const found = code === null ? null : await lookUp(registry, code);
  if (code === null || found === null) {
    await guard.failed(address);
    return sendError(response, 404, 'no-room', 'there is no classroom with this code');
  }
  const { classroom, recording, obstacle, acts } = found;
  if (classroom === null || classroom.ended) {
    response.json({ code: formatRoomCode(code), open: false, ended: true, recording, obstacle, acts });
    return;
  }
  const { header, plan } = classroom.cluster.sequencer.fold;
  const locked = classroom.clusters.every(({ sequencer }) => sequencer.fold.class.locked);
  const full = classroom.full && classroom.stored.history.current.overflow === 'refuse';
  response.json({
    code: formatRoomCode(code),
    system: header.system,
    title: plan.system.title,
    workload: header.workload,
    open: !locked && !full,
    locked,
    full: classroom.full,
    ended: false,
    recording: null,
    classroom: classroom.id,
    act: classroom.stored.history.number,
    clusters: classroom.clusters.length,
  });
}

/** A lesson as the start page shows it. */
function describeLesson({ id, minutes, script }: LessonFacts) {
  const { title = '', question = '', interview = '', answer = '' } = english[id] ?? {};
  const { nodes } = v.parse(Script, script);
  return {
    id,
    minutes,
    title,
    question,
    interview,
    answer,
    system: script.system,
    nodes: typeof nodes === 'number' ? nodes : nodes.length,
  };
}

/** A system as the form for opening a classroom shows it. */
function describeSystem(system: System) {
  const { id, family, title, summary, label, pacelc, knobs, options, errors, hasLeader } = system;
  const membersChange = hasMembership(system);
  return { id, family, title, summary, label, pacelc, knobs, options, errors, hasLeader, membersChange };
}
