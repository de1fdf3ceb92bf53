import * as v from 'valibot';
import { skeletonOf } from '../../../shared/classroom/lookalikes.ts';
import type { PersonId } from '../../clusters/seats/audience.ts';
import type { Act, ClassroomState, Student } from './classroom-state.ts';
import { AnyVersion, Code, VERSION, type Version3 } from './file-versions.ts';
import { migrate } from './migrations.ts';

const WithCode = v.object({ code: Code });
const Newer = v.object({ version: v.pipe(v.number(), v.minValue(VERSION + 1)) });

/** Null if the text is not a classroom file of a known version. `id`: the classroom's. */
export function parseClassroomFile(text: string, id: string): ClassroomState | null {
  const parsed = v.safeParse(AnyVersion, parseJson(text));
  if (!parsed.success) return null;
  const file = migrate(parsed.output, id);
  const { code, secret, offered = [], namesShown, joinUrl = null, asked, shown, lesson } = file;
  const acts = file.acts.map(({ ref = null, results = null, lesson: label = null, ...act }): Act => {
    return { ...act, ref, results, lesson: label };
  });
  const students = file.people.map(({ id: person, name, token, ref = null, places }): [PersonId, Student] => {
    return [person, { name, skeleton: skeletonOf(name), token, ref, places }];
  });
  return {
    ...{ code, secret, offered, namesShown, joinUrl, acts, lesson },
    questions: { asked, shown },
    students: new Map(students),
    blocked: new Set(file.blocked),
  };
}

export function serializeClassroomFile(state: ClassroomState): string {
  const { code, secret, offered, namesShown, joinUrl, acts, questions, lesson, students, blocked } = state;
  const file: Version3 = {
    version: VERSION,
    code,
    secret,
    ...(offered.length === 0 ? {} : { offered: [...offered] }),
    namesShown,
    ...(joinUrl === null ? {} : { joinUrl }),
    acts: acts.map(({ clusters, overflow, ref, results, lesson: label }) => ({
      clusters: [...clusters],
      overflow,
      ...(ref === null ? {} : { ref }),
      ...(results === null ? {} : { results: [...results] }),
      ...(label === null ? {} : { lesson: { ...label, roles: [...label.roles] } }),
    })),
    asked: [...questions.asked],
    shown: questions.shown,
    lesson,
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

/** The room code in a file of any version, even a newer one; null if there is none. */
export function codeIn(text: string): string | null {
  const found = v.safeParse(WithCode, parseJson(text));
  return found.success ? found.output.code : null;
}

/** Why a file cannot be parsed, as a sentence without its subject. */
export function faultIn(text: string): string {
  return v.safeParse(Newer, parseJson(text)).success
    ? 'was written by a newer version: start that one again'
    : 'is damaged: put back a copy';
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
