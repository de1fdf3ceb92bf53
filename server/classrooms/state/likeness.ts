import { skeletonOf } from '#shared/classroom/lookalikes.ts';
import { isOfferedName } from '#shared/classroom/names-offered.ts';
import { PersonName, withoutNumber } from '#shared/classroom/person-name.ts';
import { idKey, isPlaceholderId } from '#shared/classroom/student-id.ts';
import type { Student } from './classroom-state.ts';

/** What a student says about themselves when they join. */
export type Identity = Pick<Student, 'name' | 'studentId'>;

/**
 * Why two identities may be one student, the strongest reason first. `similar-name`: as "ana" is to "Ana".
 * `numbered-name`: as "Ana" is to "Ana 2".
 */
export const LIKENESSES = ['id-and-name', 'id', 'exact-name', 'similar-name', 'numbered-name'] as const;
export type Likeness = (typeof LIKENESSES)[number];

/** The forms in which identities are compared. */
type Forms = { readonly id: string | null; readonly name: string; readonly baseName: string };

const knownForms = new WeakMap<Identity, Forms>();

/** Null if nothing suggests that they are one student. Anybody can type a name or an ID, so a likeness proves nothing. */
export function likenessOf(arriving: Identity, other: Identity): Likeness | null {
  const [own, theirs] = [formsOf(arriving), formsOf(other)];
  if (own.id !== null && theirs.id !== null) {
    if (own.id !== theirs.id) return null;
    return haveSimilarNames(arriving, other) ? 'id-and-name' : 'id';
  }
  if (isOfferedName(arriving.name)) return null;
  if (arriving.name === other.name) return 'exact-name';
  if (own.name === theirs.name) return 'similar-name';
  return own.name === theirs.baseName ? 'numbered-name' : null;
}

/** Whether one name is the other, spelled or shortened in any way. Initials alone say too little, unless they are the same. */
export function haveSimilarNames(one: Identity, other: Identity): boolean {
  if (withoutNumber(one.name).toLowerCase() === withoutNumber(other.name).toLowerCase()) return true;
  const [first, second] = [new PersonName(one.name), new PersonName(other.name)];
  return first.countSharedParts(second) > 0 && first.isSimilarTo(second);
}

export function formsOf(identity: Identity): Forms {
  const { name, studentId = '' } = identity;
  const forms = knownForms.get(identity) ?? {
    id: isPlaceholderId(studentId) ? null : idKey(studentId),
    name: skeletonOf(name),
    baseName: skeletonOf(withoutNumber(name)),
  };
  knownForms.set(identity, forms);
  return forms;
}
