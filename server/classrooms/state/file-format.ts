import * as v from 'valibot';
import { isName } from '../../../shared/base/table.ts';
import { skeletonOf } from '../../../shared/classroom/lookalikes.ts';
import { Lesson } from '../../../shared/teaching/lesson.ts';
import { Reference } from '../../../shared/engine/reference.ts';
import type { NodeId } from '../../../shared/sim/operation.ts';
import { ActResult, RecordingId } from '../../../shared/wire/act-result.ts';
import { Overflow } from '../../../shared/wire/classroom.ts';
import { PersonId as PersonNumber } from '../../../shared/wire/watch.ts';
import type { PersonId } from '../../clusters/seats/audience.ts';
import { Asked } from './asked.ts';

/** A node of one of the classroom's clusters, which is named by its recording. */
export type Place = { readonly cluster: string; readonly node: NodeId };

/** Somebody in the classroom. `token` and `ref` are hashes; `ref` is null once the seat is confirmed. */
export type Student = {
  readonly name: string;
  readonly skeleton: string;
  readonly token: string;
  readonly ref: string | null;
  /** Where they have sat, act by act. The last is their seat now. */
  readonly places: readonly Place[];
};

/** The clusters that are played at a time, by their recordings. */
export type Act = {
  readonly clusters: readonly string[];
  readonly overflow: Overflow;
  /** The reference of the cue that began it; null for a classroom's first. */
  readonly ref: string | null;
  /** How it went; null while it goes on, and where a server died before it could be written down. */
  readonly results: readonly ActResult[] | null;
};

/** The people of a classroom at one moment, and what it has played. `secret`, `offered` and `blocked` are hashes. */
export type PeopleList = {
  readonly code: string;
  readonly secret: string;
  readonly offered: readonly string[];
  readonly namesShown: boolean;
  /** The address at which students join, where the instructor has chosen one. */
  readonly joinUrl: string | null;
  /** The last one goes on. */
  readonly acts: readonly Act[];
  readonly asked: readonly Asked[];
  /** The lesson that is given, and which of its points has begun, from 0; -1 before the first. */
  readonly lesson: { readonly lesson: Lesson; readonly point: number } | null;
  readonly students: ReadonlyMap<PersonId, Student>;
  readonly blocked: ReadonlySet<string>;
};

const Hash = v.pipe(v.string(), v.regex(/^[A-Za-z0-9_-]{43}$/));
const Node = v.pipe(v.string(), v.check(isName));
const Code = v.pipe(v.string(), v.regex(/^[0-9A-Z]{6}$/));

const EVERY = {
  code: Code,
  secret: Hash,
  /** Instructor secrets that were made after `secret`, and that nobody has come in with yet. */
  offered: v.optional(v.array(Hash)),
  namesShown: v.boolean(),
  joinUrl: v.optional(v.string()),
  blocked: v.array(Hash),
};

/** The reference of the `join` that gave the seat, until its browser has said that it has the token. */
const PERSON = { name: v.string(), token: Hash, ref: v.optional(Hash) };

/** A classroom of the first release: one cluster, and one person a node. */
const Version1 = v.strictObject({
  version: v.literal(1),
  ...EVERY,
  seats: v.array(v.strictObject({ node: Node, ...PERSON })),
});

const ActOnDisk = v.strictObject({
  clusters: v.pipe(v.array(RecordingId), v.minLength(1)),
  overflow: Overflow,
  ref: v.optional(Reference),
  results: v.optional(v.array(ActResult)),
});

const Version2 = v.strictObject({
  version: v.literal(2),
  ...EVERY,
  acts: v.pipe(v.array(ActOnDisk), v.minLength(1)),
  /** Every question that the class was asked; the last one may be on. */
  asked: v.optional(v.array(Asked)),
  lesson: v.optional(v.strictObject({ lesson: Lesson, point: v.pipe(v.number(), v.minValue(-1)) })),
  people: v.array(
    v.strictObject({
      id: PersonNumber,
      ...PERSON,
      places: v.pipe(v.array(v.strictObject({ cluster: RecordingId, node: Node })), v.minLength(1)),
    }),
  ),
});

const AnyVersion = v.object({ code: Code });
const Newer = v.object({ version: v.pipe(v.number(), v.minValue(3)) });

/** The list in a file; null when it is none, or not of a version that is known. `id`: that of the recording beside it. */
export function parsePeople(text: string, id: string): PeopleList | null {
  const json = parseJson(text);
  const second = v.safeParse(Version2, json);
  if (second.success) {
    const { version: _, acts, asked = [], lesson = null, people, ...rest } = second.output;
    return { ...listOf(rest, acts, people), asked, lesson };
  }
  const first = v.safeParse(Version1, json);
  if (!first.success) return null;
  const { version: _, seats, ...rest } = first.output;
  const people = seats.map(({ node, ...person }, i) => {
    return { id: `p${i + 1}`, ...person, places: [{ cluster: id, node }] };
  });
  return { ...listOf(rest, [{ clusters: [id], overflow: 'refuse' }], people), asked: [], lesson: null };
}

/** The code in a file of any version; null when there is none. */
export function codeIn(text: string): string | null {
  const found = v.safeParse(AnyVersion, parseJson(text));
  return found.success ? found.output.code : null;
}

/** Why `parsePeople` does not take a file, in a sentence without its subject. */
export function faultIn(text: string): string {
  return v.safeParse(Newer, parseJson(text)).success
    ? 'was written by a newer version: start that one again'
    : 'is damaged: put back a copy';
}

export function textOfPeople(list: PeopleList): string {
  const { code, secret, offered, namesShown, joinUrl, acts, asked, lesson, students, blocked } = list;
  const file: v.InferOutput<typeof Version2> = {
    version: 2,
    code,
    secret,
    ...(offered.length === 0 ? {} : { offered: [...offered] }),
    namesShown,
    ...(joinUrl === null ? {} : { joinUrl }),
    acts: acts.map(({ clusters, overflow, ref, results }) => ({
      clusters: [...clusters],
      overflow,
      ...(ref === null ? {} : { ref }),
      ...(results === null ? {} : { results: [...results] }),
    })),
    ...(asked.length === 0 ? {} : { asked: [...asked] }),
    ...(lesson === null ? {} : { lesson }),
    people: [...students].map(([id, { name, token, ref, places }]) => ({
      id,
      name,
      token,
      ...(ref === null ? {} : { ref }),
      places: [...places],
    })),
    blocked: [...blocked],
  };
  return JSON.stringify(file);
}

type Rest = Pick<v.InferOutput<typeof Version2>, keyof typeof EVERY>;
type People = v.InferOutput<typeof Version2>['people'];

function listOf(
  { offered = [], blocked, joinUrl, ...rest }: Rest,
  played: readonly v.InferOutput<typeof ActOnDisk>[],
  people: People,
): Omit<PeopleList, 'asked' | 'lesson'> {
  const acts = played.map(({ ref = null, results = null, ...act }): Act => ({ ...act, ref, results }));
  const students = people.map(({ id, name, token, ref = null, places }): [PersonId, Student] => {
    return [id, { name, skeleton: skeletonOf(name), token, ref, places }];
  });
  return {
    ...rest,
    offered,
    joinUrl: joinUrl ?? null,
    acts,
    students: new Map(students),
    blocked: new Set(blocked),
  };
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
