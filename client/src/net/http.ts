import * as v from 'valibot';
import type { ClusterSetup } from '../../../shared/recording/cluster-setup.ts';
import type { Overflow } from '../../../shared/wire/classroom.ts';
import { ResumeError } from '../../../shared/wire/resume-error.ts';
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
      /** Members come and go, so there may be spare machines. */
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

const Opened = v.object({ code: v.string(), id: v.string(), consoleUrl: v.string() });
type Opened = v.InferOutput<typeof Opened>;

/** Settings by their names: those that are not to have their defaults. */
export type Settings = Readonly<Record<string, string | number | boolean>>;

const Described = v.object({
  ended: v.boolean(),
  recording: v.nullable(v.string()),
  // A newer server may name an obstacle that this page does not know.
  obstacle: v.fallback(v.nullish(ResumeError, null), null),
});

/** Systems and workloads that a class can choose. */
export function fetchOffer(): Promise<Offer> {
  return call('/api/systems', Offer);
}

/** `overflow`: what becomes of students who find no free node. */
export function openClassroom(form: ClusterSetup & { readonly overflow: Overflow }): Promise<Opened> {
  return call('/api/classrooms', Opened, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(form),
  });
}

/** The recording that a classroom became; null while it goes on, or where nobody knows. */
export async function recordingOf(code: string): Promise<string | null> {
  return (await describeClosed(code))?.recording ?? null;
}

/** A class that nobody can enter; null when it can be entered after all, and when the server does not say. */
export async function describeClosed(code: string): Promise<ClosedClass | null> {
  try {
    const { ended, ...closed } = await call(`/api/classrooms/${encodeURIComponent(code)}`, Described);
    return ended ? closed : null;
  } catch {
    return null;
  }
}

/** Throws HttpError. */
export function call<T>(
  path: string,
  schema: v.GenericSchema<unknown, T>,
  request?: RequestInit,
): Promise<T> {
  return readReply(apiFetch(path, request), schema);
}
