import { locationOf } from '#shared/classroom/recording-id.ts';
import { isIdleAct } from '#shared/wire/act-result.ts';
import type { ClassSummary, ListedRecording } from '#shared/wire/class-list.ts';
import type { Act, ActLesson } from '#server/classrooms/state/classroom-state.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import { partOfAct, sourceTitleOf } from '#server/classrooms/state/class-parts.ts';
import { isoTime } from '#server/base/clock.ts';
import {
  expiryOf,
  retentionFactsIn,
  retentionOf,
  UNREADABLE_FACTS,
  type ClassUsage,
  type RetentionFacts,
} from '#server/retention/expiry.ts';
import { StoreError, type StoredRecording } from '#server/stores/store.ts';
import type { ApiContext } from './context.ts';
import { classById } from './find-class.ts';
import { liveAmong } from './live.ts';
import { isClassOver } from './stories/stories.ts';

/** Recordings as lists show them. One without a readable header is left out. `live`: the IDs of those still running. */
export async function describeRecordings(
  { registry, headers, titles }: ApiContext,
  stored: readonly StoredRecording[],
  live: ReadonlySet<string>,
): Promise<ListedRecording[]> {
  const lessons = await titles.of(stored.map(({ id }) => id));
  const recordings: ListedRecording[] = [];
  for (const { id, bytes, touched } of stored) {
    const header = await headers.get(id);
    if (header === null) continue;
    const { system, workload, setup, opened, nodes } = header;
    recordings.push({
      id,
      ...locationOf(id),
      lesson: lessons.get(id) ?? null,
      system,
      workload,
      ...(setup !== undefined && { setup }),
      opened,
      nodes: nodes.length,
      bytes,
      touched: isoTime(touched),
      live: live.has(id),
      damaged: registry.damaged.get(id)?.message ?? null,
    });
  }
  return recordings;
}

/** A class as lists show it: without its room code or anyone's name. */
export async function describeClass(context: ApiContext, usage: ClassUsage): Promise<ClassSummary> {
  const { registry, owners, headers, config } = context;
  const { id, touched, recordings } = usage;
  const ids = recordings.map((recording) => recording.id);
  const stored = await readableClass(context, id);
  const header = await headers.get(ids.includes(id) ? id : (ids.at(-1) ?? id));
  const playedActs = stored?.history.all.filter((act) => !isIdle(act)) ?? [];
  const expiry = expiryOf(touched, await retentionFactsOf(context, id, stored), retentionOf(config));
  return {
    id,
    name: stored?.details.current.name ?? null,
    opened: header?.opened ?? null,
    touched: isoTime(touched),
    expires: expiry === null ? null : isoTime(expiry.expires),
    keepDays: expiry?.keepDays ?? null,
    keepDaysMin: expiry?.period.days ?? null,
    keepDaysMax: expiry?.period.maxDays ?? null,
    asksStudentIds: stored?.details.current.asksStudentIds === true,
    students: stored?.headcount ?? 0,
    rounds: [...new Set(playedActs.flatMap((act) => partOfAct(act).setup ?? []))],
    lessons: titlesOf(stored?.history.all.flatMap(({ lesson }) => lesson ?? []) ?? []),
    system: header?.system ?? null,
    recordings: recordings.length,
    latest: recordings.find((one) => one.touched === touched)?.id ?? id,
    bytes: recordings.reduce((sum, { bytes }) => sum + bytes, 0),
    live: (await liveAmong(ids, registry, owners)).size > 0,
    damaged: ids.some((one) => registry.damaged.get(one) !== undefined),
  };
}

async function retentionFactsOf(
  { registry }: ApiContext,
  id: string,
  stored: StoredClassroom | null,
): Promise<RetentionFacts> {
  if (stored !== null)
    return { wasJoined: stored.details.wasJoined, keepDays: stored.details.current.keepDays ?? null };
  try {
    return retentionFactsIn(await registry.store.readSide(id), id);
  } catch (error) {
    if (error instanceof StoreError) return UNREADABLE_FACTS;
    throw error;
  }
}

/** The IDs of a class's recordings whose act ended without anything having happened. */
export async function idleRecordings(context: ApiContext, id: string): Promise<Set<string>> {
  const acts = (await readableClass(context, id))?.history.all ?? [];
  return new Set(acts.filter(isIdle).flatMap(({ clusters }) => clusters));
}

/** The IDs of the recordings from which a class continues; none if it has ended. */
export async function currentRecordings(context: ApiContext, id: string): Promise<readonly string[]> {
  const stored = await readableClass(context, id);
  return stored === null || isClassOver(context.registry, stored) ? [] : stored.history.current.clusters;
}

function isIdle({ results }: Act): boolean {
  return results?.every((result) => result.isIdle ?? isIdleAct([result])) === true;
}

/** One unreadable file must not hide a list. */
function readableClass({ registry }: ApiContext, id: string): Promise<StoredClassroom | null> {
  return classById(registry, id).catch((error: unknown) => {
    if (error instanceof StoreError) return null;
    throw error;
  });
}

/** A lesson that was given in several languages is listed once, in the latest. */
function titlesOf(lessons: readonly ActLesson[]): string[] {
  return [...new Map(lessons.map((lesson) => [sourceTitleOf(lesson), lesson.title])).values()];
}
