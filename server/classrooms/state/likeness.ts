import { skeletonOf } from '#shared/classroom/lookalikes.ts';
import { isOfferedName } from '#shared/classroom/names-offered.ts';
import { withoutNumber } from '#shared/classroom/person-name.ts';
import { idKey, isPlaceholderId } from '#shared/classroom/student-id.ts';
import type { Student } from './classroom-state.ts';

/** What a student says about themselves when they join. */
export type Identity = Pick<Student, 'name' | 'studentId'>;

/** Why two identities may be one student, the strongest reason first. `numbered-name`: as "Ana" is to "Ana 2". */
export const LIKENESSES = ['id', 'name', 'numbered-name'] as const;
export type Likeness = (typeof LIKENESSES)[number];

type Keys = { readonly id: string | null; readonly name: string | null; readonly baseName: string };

/** Every arrival is compared with the whole class. */
const knownKeys = new WeakMap<Identity, Keys>();

/** Null if nothing suggests that they are one student. Anybody can type a name or an ID, so a likeness proves nothing. */
export function likenessOf(arriving: Identity, other: Identity): Likeness | null {
  const [own, theirs] = [keysOf(arriving), keysOf(other)];
  if (own.id !== null && theirs.id !== null) return own.id === theirs.id ? 'id' : null;
  if (own.name === null) return null;
  if (own.name === theirs.name) return 'name';
  return own.name === theirs.baseName ? 'numbered-name' : null;
}

function keysOf(identity: Identity): Keys {
  const { name, studentId = '' } = identity;
  const keys = knownKeys.get(identity) ?? {
    id: isPlaceholderId(studentId) ? null : idKey(studentId),
    name: isOfferedName(name) ? null : skeletonOf(name),
    baseName: skeletonOf(withoutNumber(name)),
  };
  knownKeys.set(identity, keys);
  return keys;
}
