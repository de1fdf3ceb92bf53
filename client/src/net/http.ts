import * as v from 'valibot';
import { currentLanguage, SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import type { ClusterSetup } from '#shared/recording/cluster-setup.ts';
import type { Overflow } from '#shared/wire/classroom.ts';
import { ResumeError } from '#shared/wire/resume-error.ts';
import type { ClosedClass } from './status.ts';
import { readReply } from './reply.ts';
import { apiFetch } from './transport.ts';

export { HttpError } from './reply.ts';

const KnobBase = {
  name: v.string(),
  text: v.string(),
  source: v.string(),
  forScripts: v.optional(v.literal(true)),
};
const Knob = v.variant('kind', [
  v.object({
    ...KnobBase,
    kind: v.literal('integer'),
    default: v.number(),
    min: v.number(),
    max: v.number(),
    unit: v.string(),
  }),
  v.object({ ...KnobBase, kind: v.literal('boolean'), default: v.boolean() }),
  v.object({
    ...KnobBase,
    kind: v.literal('choice'),
    default: v.string(),
    choices: v.array(v.string()),
  }),
]);
export type OfferedKnob = v.InferOutput<typeof Knob>;

const Offer = v.object({
  systems: v.array(
    v.object({
      id: v.string(),
      family: v.picklist(['majority', 'any', 'owner', 'textbook']),
      title: v.string(),
      summary: v.string(),
      label: v.string(),
      pacelc: v.string(),
      /** Whether the system supports membership changes, and therefore spare machines. */
      membersChange: v.optional(v.boolean()),
      knobs: v.array(Knob),
      /** What students can decide by hand. */
      decisions: v.optional(v.array(v.object({ text: v.string() }))),
    }),
  ),
  workloads: v.array(
    v.object({
      id: v.string(),
      title: v.string(),
      summary: v.string(),
      invariant: v.string(),
      anomaly: v.string(),
      offers: v.array(v.object({ keys: v.array(v.string()) })),
    }),
  ),
});
export type Offer = v.InferOutput<typeof Offer>;

const OpenReply = v.object({ code: v.string(), id: v.string(), consoleUrl: v.string() });
type OpenReply = v.InferOutput<typeof OpenReply>;

/** The settings that differ from their defaults, by name. */
export type Settings = Readonly<Record<string, string | number | boolean>>;

const ClassroomReply = v.object({
  ended: v.boolean(),
  recording: v.nullable(v.string()),
  // A newer server may report a resume error that this page does not know.
  obstacle: v.fallback(v.nullish(ResumeError, null), null),
});

/** Systems and workloads that a class can choose. */
export function fetchOffer(): Promise<Offer> {
  return fetchJson('/api/systems', Offer);
}

/** `overflow`: how to handle students when no node is free. The class gets the page's language. */
export function openClassroom(form: ClusterSetup & { readonly overflow: Overflow }): Promise<OpenReply> {
  const language = currentLanguage();
  return fetchJson('/api/classrooms', OpenReply, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(language === SOURCE_LANGUAGE ? form : { ...form, language }),
  });
}

/** The recording ID of a closed class; null if the class is still running or the ID is unknown. */
export async function recordingOf(code: string): Promise<string | null> {
  return (await describeClosed(code))?.recording ?? null;
}

/** Describes a class that cannot be joined; null if it can be, or if the request fails. */
export async function describeClosed(code: string): Promise<ClosedClass | null> {
  try {
    const { ended, ...closed } = await fetchJson(
      `/api/classrooms/${encodeURIComponent(code)}`,
      ClassroomReply,
    );
    return ended ? closed : null;
  } catch {
    return null;
  }
}

/** Throws HttpError. */
export function fetchJson<T>(
  path: string,
  schema: v.GenericSchema<unknown, T>,
  request?: RequestInit,
): Promise<T> {
  return readReply(apiFetch(path, request), schema);
}
