import * as v from 'valibot';
import { formatIssues } from '#shared/base/format-issues.ts';
import { formatRoomCode } from '#shared/classroom/room-code.ts';
import { RequestId } from '#shared/engine/request-id.ts';
import { SlideIds } from '#shared/teaching/slide-spec.ts';
import { LanguageTag } from '#shared/text/language-tag.ts';
import { builtInLanguageFor } from '#shared/text/scope.ts';
import { Seen } from '#shared/wire/presses.ts';
import { ItemId } from '#shared/wire/teaching-plan.ts';
import { linksOf } from '#server/access/console-link.ts';
import { STALE_PRESS } from '#server/classrooms/actions/press-log.ts';
import { SetupError } from '#server/classrooms/setup/setup-error.ts';
import { setupFrom, setupWithLesson } from '#server/classrooms/setup/class-setup.ts';
import { StoreError } from '#server/stores/store.ts';
import type { ApiContext, ApiRoute } from '../context.ts';
import { guardedCode, unknownCode } from '../find-class.ts';
import { loadLesson } from '../lesson-upload.ts';
import { lookUp } from '../look-up.ts';
import { readBody } from '../read-body.ts';
import { ApiError, ok, type ApiResponse, type RouteRequest } from '../route.ts';

export const CLASSROOM_ROUTES: readonly ApiRoute[] = [
  {
    method: 'POST',
    path: '/api/classrooms',
    access: 'signed-in',
    bodyKind: 'lesson',
    doc: {
      request: [
        'Opens a classroom. To start with a lesson, send `{"lesson": "01-who-may-write"}`, or a whole lesson file in place of the ID. With `"language": "zh-Hans"`, the lesson runs in [that language](../teaching/room.md#languages) if it has such a translation, and otherwise in English, or as it was written if it has no English. It also becomes the language of the wall and console, if they have it. The optional `unchecked` lists the IDs of slides whose words may be outdated, and the console’s notes name them. For free play, send these fields:',
        '',
        '| Field | Default | Meaning |',
        '|---|---|---|',
        "| `system` | required | A system's `id`. |",
        "| `workload` | `key-value` | A workload's `id`. |",
        '| `nodes` | 12 | The number of nodes. Together with `spares`, at most `MAX_NODES`, or `MAX_CLASS_NODES` with the setting `hubs`. |',
        '| `spares` | 0 | Extra nodes that are not members at first. |',
        '| `groups` | to suit the system | A number from 1 to 26, or the nodes of each group: `{"A": ["n1"], "B": ["n2", "n3"]}`. |',
        '| `setup` | none | Opens the class on a ready set-up, such as `shop`. The form must have its system, workload and stores, and for `regions`, 3 groups. |',
        '| `steps` | all | With a `setup` of the live class: which of its [steps](wire.md#the-canvas) the class plays. |',
        '| `overflow` | `refuse` | What happens when every node is taken: `refuse` new students, `share` nodes, or `grow` by another cluster. |',
        "| `knobs`, `stores` | none | The system's settings, and additional stores, as in [scripts](formats.md#script). |",
        '| `network` | `{"delay": 10, "jitter": 5}` | Message delay in milliseconds. |',
        '| `language` | English | The language of the wall and console, such as `de`. |',
        '| `seed` | random | The seed of the simulation. |',
      ].join('\n'),
      response:
        'Returns 201 with `{code, id, secret, consoleUrl, screenUrl, joinUrl}`. The URLs are paths on this server. Keep `secret`: the server stores only its hash.',
      errors:
        '400 `refused` (the message names the invalid field), 429 `too-fast` (`CREATE_PER_HOUR`), 503 `overloaded`, 503 `crowded` (`MAX_CLASSROOMS`)',
    },
    handle: openClassroom,
  },
  {
    method: 'GET',
    path: '/api/classrooms/:code',
    access: 'anyone',
    doc: {
      request: 'Returns the state of a classroom.',
      response: [
        '| State | Reply |',
        '|---|---|',
        "| Running | `{code, system, title, workload, open, locked, full, ended: false, recording: null, classroom, act, clusters}`. `open` says whether a student can join, and `classroom` is the classroom's ID. `act` counts its lessons and free-play rounds from 1. |",
        "| Ended | `{code, open: false, ended: true, recording, acts}`. `recording` is the ID of the last act's first recording, and `acts` has the write outcomes of each finished act. |",
        '| Cannot resume | The same as for an ended class, with an `obstacle` whose `kind` says why: `damaged` (with the `line` of its recording), recorded by another `version`, `swapped` with another class’s file, `unwritable`, an unreadable `people` file, or `unplayable`. |',
      ].join('\n'),
      errors: '404 `no-room`',
    },
    handle: describeClassroom,
  },
  {
    method: 'POST',
    path: '/api/classrooms/:code/lesson',
    access: 'instructor',
    bodyKind: 'lesson',
    doc: {
      request:
        'Starts another lesson in a running class. Send `{lesson, ref}`, where `lesson` is an ID or a lesson file. `ref` is a request ID of your choice: 8 to 40 letters, digits, `_` or `-`. A retry with the same `ref` does not start the lesson twice. With `"afterLiveRound": true`, a core lesson that is named by its ID leaves out [what the live round before it has covered](../teaching/lessons.md#core-course). The optional `language` and `unchecked` work as when a classroom opens, and `item` marks an item of the class’s plan as started.',
      response: 'Returns 201 with `{"ok": true}`.',
      errors:
        '400 `malformed`, 400 `refused` (an invalid lesson), 400 with another [refusal code](wire.md#requests-and-refusals) if the class cannot start it, 403 `not-allowed` (a wrong secret or no such running class), 503 `overloaded` (too many lesson files are being checked)',
    },
    handle: startLesson,
  },
];

/** `lesson` is the ID of a built-in lesson, or a lesson file. */
const WithLesson = v.strictObject({ lesson: v.unknown(), unchecked: v.optional(v.unknown()) });
const NextLesson = v.strictObject({
  lesson: v.unknown(),
  ref: RequestId,
  unchecked: v.optional(SlideIds),
  language: v.optional(LanguageTag),
  afterLiveRound: v.optional(v.boolean()),
  item: v.optional(ItemId),
  seen: v.optional(Seen),
});

async function openClassroom(context: ApiContext, request: RouteRequest): Promise<ApiResponse> {
  const { config, clock, registry, creations } = context;
  const body = await request.readJson();
  const overload = context.overload();
  if (overload !== null) throw new ApiError(503, 'overloaded', overload);
  try {
    const { language: requested, form } = splitLanguage(body);
    const hasLesson = v.is(WithLesson, form);
    const unchecked = hasLesson ? uncheckedSlidesIn(form) : undefined;
    // A file that could not be opened anyway is not worth checking.
    if (hasLesson && !creations.has(request.address, clock.now())) throw tooManyCreations();
    const lesson = hasLesson ? await loadLesson(context, request, { ...form, language: requested }) : null;
    const { header, classOptions } =
      lesson === null
        ? setupFrom(form, { cluster: config.MAX_NODES, classroom: config.MAX_CLASS_NODES }, clock.wall())
        : setupWithLesson(lesson, config.MAX_NODES, clock.wall());
    if (!creations.take(request.address, clock.now())) throw tooManyCreations();
    const language = builtInLanguageFor(requested)?.tag;
    const { code, secret } = await registry.create(header, { ...classOptions, language, unchecked });
    return { status: 201, json: linksOf(code, header.id, secret) };
  } catch (error) {
    if (error instanceof SetupError) throw new ApiError(400, 'refused', error.message);
    if (error instanceof StoreError) throw new ApiError(503, 'cannot-record', error.message);
    throw error;
  }
}

/** `language` may accompany either a lesson or the form of a cluster. Throws SetupError. */
function splitLanguage(body: unknown): { readonly language: string | undefined; readonly form: object } {
  const { language, ...form }: { readonly language?: unknown } = body ?? {};
  const parsed = v.safeParse(v.optional(LanguageTag), language);
  if (!parsed.success) throw new SetupError(`language: ${formatIssues(parsed.issues)}`);
  return { language: parsed.output, form };
}

/** Throws SetupError. */
function uncheckedSlidesIn({ unchecked }: v.InferOutput<typeof WithLesson>): readonly string[] | undefined {
  const parsed = v.safeParse(v.optional(SlideIds), unchecked);
  if (!parsed.success) throw new SetupError(`unchecked: ${formatIssues(parsed.issues)}`);
  return parsed.output;
}

function tooManyCreations(): ApiError {
  return new ApiError(429, 'too-fast', 'Too many classrooms were opened from this address. Try again later.');
}

async function describeClassroom(context: ApiContext, request: RouteRequest): Promise<ApiResponse> {
  const code = await guardedCode(context, request);
  const found = await lookUp(context.registry, code);
  if (found === null) throw await unknownCode(context, request, code);
  const { classroom, recording, obstacle: resumeError, acts } = found;
  if (classroom === null || classroom.act.ended)
    return ok({
      code: formatRoomCode(code),
      open: false,
      ended: true,
      recording,
      obstacle: resumeError,
      acts,
    });
  const { header, plan } = classroom.act.first.cluster.sequencer.simulation;
  const locked = classroom.act.clusters.every(({ sequencer }) => sequencer.simulation.class.locked);
  const full = classroom.act.full && classroom.stored.history.current.overflow === 'refuse';
  return ok({
    code: formatRoomCode(code),
    system: header.system,
    title: plan.system.title,
    workload: header.workload,
    open: !locked && !full,
    locked,
    full: classroom.act.full,
    ended: false,
    recording: null,
    classroom: classroom.id,
    act: classroom.stored.history.number,
    clusters: classroom.act.clusters.length,
  });
}

async function startLesson(context: ApiContext, request: RouteRequest): Promise<ApiResponse> {
  const given = await readBody(request, NextLesson);
  const classroom = await context.registry.find(await guardedCode(context, request));
  if (classroom === null) throw new ApiError(403, 'not-allowed', 'This class has ended. Open a new one.');
  const full = await loadLesson(context, request, given, classroom.closed);
  const isShortened = given.afterLiveRound === true && typeof given.lesson === 'string';
  const lesson = isShortened ? await context.library.afterLiveRound(full.id, given.language) : full;
  const { ref, seen, unchecked, item } = given;
  const answer = await classroom.presses.run({ event: 'lesson', payload: { ref, id: lesson.id } }, seen, () =>
    classroom.instructorActions.startLesson(lesson, ref, { unchecked, item }),
  );
  if (answer === STALE_PRESS) throw new ApiError(409, 'stale-press', STALE_PRESS.message);
  if (!answer.ok) throw new ApiError(400, answer.code, answer.message);
  return { status: 201, json: { ok: true } };
}
