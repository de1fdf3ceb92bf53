import * as v from 'valibot';
import { classroomOf } from '#shared/classroom/recording-id.ts';
import type { StoryRound } from '#shared/story/model.ts';
import { ClassSummary, ListedRecording } from '#shared/wire/class-list.ts';
import { erase, type Erasure } from './erasure.ts';
import { fetchJson } from './http.ts';
import { fetchClassResource } from './membership.ts';
import { requestAsOperator } from './operator.ts';
import { expectOk, readReply, withJson } from './reply.ts';
import { fetchWith, signInToken } from './sign-in.ts';

const Next = v.nullable(v.string());
const Classes = v.object({ classes: v.array(ClassSummary), next: Next });
const Recordings = v.object({ recordings: v.array(ListedRecording), next: Next });
const Room = v.object({ classroom: v.nullish(v.string()), recording: v.nullable(v.string()) });
/** Only the outline is checked, because the rest comes from the same release as this page. */
const Cover = v.object({ round: v.nullable(v.looseObject({})) });
const Link = v.object({ code: v.string(), secret: v.string() });

/** `next`: the cursor of the following page, if there is one. */
export type Page<T> = { readonly items: readonly T[]; readonly next: string | null };

const urlOf = (id: string): string => `/api/classes/${encodeURIComponent(id)}`;
const queryOf = (after: string | null): string =>
  after === null ? '' : `?after=${encodeURIComponent(after)}`;

// Every function here throws HttpError.

/** It never asks for the password, because the page around the list needs none. */
export async function listClasses(after: string | null): Promise<Page<ClassSummary>> {
  const path = `/api/classes${queryOf(after)}`;
  const { classes, next } =
    (await requestAsOperator(path, Classes)) ?? (await readReply(fetchWith(signInToken(), path), Classes));
  return { items: classes, next };
}

/** Without its instructor's `secret`, any credential of this browser is tried, and then the sign-in form. */
export function fetchClass(id: string, secret?: string): Promise<ClassSummary> {
  return readReply(fetchClassResource(id, urlOf(id), true, secret), ClassSummary);
}

/** As `fetchClass`, but never shows the sign-in form. */
export function fetchClassQuietly(id: string): Promise<ClassSummary> {
  return readReply(fetchClassResource(id, urlOf(id), false), ClassSummary);
}

/** The round whose picture stands for a class; null if it has none to show. */
export async function fetchCover(id: string): Promise<StoryRound | null> {
  const request = fetchClassResource(id, `${urlOf(id)}/cover`, false);
  return (await readReply(request, Cover)).round as StoryRound | null;
}

export async function listRecordingsOf(
  id: string,
  after: string | null,
  mayPrompt = true,
): Promise<Page<ListedRecording>> {
  const request = fetchClassResource(id, `${urlOf(id)}/recordings${queryOf(after)}`, mayPrompt);
  const { recordings, next } = await readReply(request, Recordings);
  return { items: recordings, next };
}

/** A class's recordings, act by act: one cluster for each system and workload, with `preferred` among them. Idle acts are left out. */
export async function listActs(id: string, preferred?: string): Promise<ListedRecording[]> {
  const chosen = new Map<string, ListedRecording>();
  let after: string | null = null;
  do {
    const page: Page<ListedRecording> = await listRecordingsOf(id, after, false);
    for (const listed of page.items) {
      const key = `${listed.act} ${listed.system} ${listed.workload}`;
      if (listed.idle !== true && (listed.id === preferred || !chosen.has(key))) chosen.set(key, listed);
    }
    after = page.next;
  } while (after !== null);
  return [...chosen.values()];
}

export function changeClass(
  id: string,
  secret: string,
  changes: Partial<Pick<ClassSummary, 'name' | 'keepDays' | 'asksStudentIds'>>,
): Promise<ClassSummary> {
  return readReply(fetchWith(secret, urlOf(id), withJson('PATCH', changes)), ClassSummary);
}

export function exportClass(id: string, secret: string): Promise<Blob> {
  return expectOk(fetchWith(secret, `${urlOf(id)}/export`));
}

export function deleteClass(id: string, secret: string): Promise<Erasure> {
  return erase(secret, urlOf(id));
}

export async function classIdOf(code: string): Promise<string> {
  const { classroom, recording } = await fetchJson(`/api/classrooms/${encodeURIComponent(code)}`, Room);
  return classroomOf(classroom ?? recording ?? '');
}

/** Prompts for the teacher password if necessary. */
export function recoverLink(id: string): Promise<v.InferOutput<typeof Link>> {
  return fetchJson(`${urlOf(id)}/link`, Link, { method: 'POST' });
}
