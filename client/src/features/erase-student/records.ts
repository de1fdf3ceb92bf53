import { PersonName } from '#shared/classroom/person-name.ts';
import { idKey, isPlaceholderId } from '#shared/classroom/student-id.ts';
import type { StudentRecord } from '#shared/wire/gradebook.ts';

/** The chosen record, then the rest of its gradebook row, and any other record that has its name or ID. */
export function relatedRecords(chosen: StudentRecord, all: readonly StudentRecord[]): StudentRecord[] {
  const others = all.filter(({ person }) => person !== chosen.person);
  const row = [chosen, ...others.filter((other) => other.row === chosen.row)];
  const names = row.map(({ name }) => new PersonName(name));
  const resemblesRow = (other: StudentRecord): boolean => {
    const otherName = new PersonName(other.name);
    return row.some((own) => haveSameId(own, other)) || names.some((name) => name.isSameAs(otherName));
  };
  return [...row, ...others.filter((other) => other.row !== chosen.row && resemblesRow(other))];
}

/** Whether erasing `chosen` includes `other` by default. A name alone may be a classmate's, unless the teacher has said otherwise. */
export function isSameStudent(chosen: StudentRecord, other: StudentRecord): boolean {
  const isCombined = (other.combinedInto ?? other.person) === (chosen.combinedInto ?? chosen.person);
  return isCombined || (other.row === chosen.row && haveSameId(chosen, other));
}

function haveSameId(
  { studentId: one = '' }: StudentRecord,
  { studentId: other = '' }: StudentRecord,
): boolean {
  return !isPlaceholderId(one) && idKey(one) === idKey(other);
}
