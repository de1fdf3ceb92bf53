import { groupBy } from '#shared/base/group-by.ts';
import { isOfferedName } from '#shared/classroom/names-offered.ts';
import { withoutNumber } from '#shared/classroom/person-name.ts';
import { idKey, isPlaceholderId } from '#shared/classroom/student-id.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { haveSimilarNames, type Identity } from './likeness.ts';

/** Who one browser says that it is, and what is known about that. */
export type IdentityClaim = Identity & {
  /** The same in records that are known to be one student's. */
  readonly student?: PersonId;
  /** Known not to belong to any earlier record's student. */
  readonly isNew?: boolean;
};

type Group<T> = readonly T[];

/** Groups the records of each student who joined several times. */
export function groupByStudent<T extends IdentityClaim>(records: readonly T[]): Group<T>[] {
  return joinNamesakes(groupById(records));
}

export function hasId({ studentId = '' }: Identity): boolean {
  return !isPlaceholderId(studentId);
}

/** Records that are known to be one student's, or have one ID and one name that is spelled or shortened in any way. */
function groupById<T extends IdentityClaim>(records: readonly T[]): Group<T>[] {
  const groups = new Set<T[]>();
  const groupsById = new Map<string, Set<T[]>>();
  const groupsByStudent = new Map<PersonId | undefined, T[]>();
  for (const record of records) {
    const key = idKey(record.studentId ?? '');
    const sameId = groupsById.get(key) ?? new Set<T[]>();
    const fits = (group: Group<T>): boolean =>
      record.isNew !== true && group.every((other) => haveSimilarNames(record, other));
    const group = groupsByStudent.get(record.student) ?? [...sameId].find(fits) ?? [];
    group.push(record);
    groups.add(group);
    if (hasId(record)) groupsById.set(key, sameId.add(group));
    if (record.student !== undefined) groupsByStudent.set(record.student, group);
  }
  return [...groups];
}

/** Records without an ID join those with exactly their name, unless an answer, a second ID or an "Ana 2" shows that two students have it. */
function joinNamesakes<T extends IdentityClaim>(groups: readonly Group<T>[]): Group<T>[] {
  const entries = groups.flatMap((group) => group.map(({ name }) => ({ name: name.toLowerCase(), group })));
  const byName = groupBy(entries, ({ name }) => name);
  const byBaseName = groupBy(entries, ({ name }) => withoutNumber(name));
  const joined = new Map<Group<T>, Group<T>>();
  for (const [name, named] of byName) {
    const namesakes = [...new Set(named.map(({ group }) => group))];
    if (namesakes.length === 1) continue;
    const records = namesakes.flat();
    const isUnambiguous =
      name !== '' &&
      !namesakes.slice(1).some((group) => group.some(({ isNew }) => isNew === true)) &&
      !records.some((record) => isOfferedName(record.name)) &&
      namesakes.filter((group) => group.some(hasId)).length <= 1 &&
      (byBaseName.get(name) ?? []).every(({ group }) => namesakes.includes(group));
    if (isUnambiguous && !namesakes.some((group) => joined.has(group)))
      for (const group of namesakes) joined.set(group, records);
  }
  return [...new Set(groups.map((group) => joined.get(group) ?? group))];
}
