import { groupBy } from '#shared/base/group-by.ts';
import { idKey } from '#shared/classroom/student-id.ts';
import type { RowCheck } from '#shared/wire/marks.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { haveSimilarNames, type Identity } from '../likeness.ts';
import { numberOf } from '../records.ts';
import type { Roster } from '../roster.ts';
import { hasId } from '../same-student.ts';
import { keptRecordOf, type Marking } from './marking.ts';

/** One student. */
export type StudentRow = {
  readonly index: number;
  /** The record that names the row: the first, unless the teacher has combined others into a later one. */
  readonly person: PersonId;
  /** In the order of joining. */
  readonly records: readonly PersonId[];
  /** `person`, and the records that the teacher has confirmed or combined. Anybody may be behind the others. */
  readonly trusted: readonly PersonId[];
};

export type StudentRows = {
  readonly all: readonly StudentRow[];
  readonly byRecord: ReadonlyMap<PersonId, StudentRow>;
  /** For each record, the next one on the way to the record that names its row. That one links to itself. */
  readonly links: ReadonlyMap<PersonId, PersonId>;
};

type Groups = Roster['people'];

/** Every phone asks for its own row, so the rows are kept until the students or the corrections change. */
const knownRows = new WeakMap<
  Groups,
  { readonly corrections: Marking['rows']; readonly rows: StudentRows }
>();

/** The students as the roster groups them, changed by the teacher's corrections. Marks play no part in it. */
export function studentRowsOf(roster: Roster, marking: Marking): StudentRows {
  const { rows: corrections } = marking;
  const { people } = roster;
  const known = knownRows.get(people);
  if (known?.corrections === corrections) return known.rows;
  const links = linksOf(roster, marking);
  const byHead = groupBy(byJoining([...links.keys()]), (record) => headOf(record, links));
  const all = [...byHead].map(([person, records], index) => {
    const trusted = records.filter((record) => record === person || record in corrections);
    return { index, person, records, trusted };
  });
  const byRecord = new Map(all.flatMap((row) => row.records.map((record) => [record, row] as const)));
  knownRows.set(people, { corrections, rows: { all, byRecord, links } });
  return { all, byRecord, links };
}

function linksOf(roster: Roster, marking: Marking): Map<PersonId, PersonId> {
  const { rows: corrections } = marking;
  const links = new Map<PersonId, PersonId>();
  for (const group of roster.people) {
    // A record that has claimed to be another student must not name their row, even if it joined first.
    const isClaim = (record: PersonId): number => Number(roster.studentOf(record) !== record);
    const records = byJoining(group).sort((a, b) => isClaim(a) - isClaim(b));
    // Later devices follow the student's first record, also into a row with which the teacher has combined it.
    const first = records.find((record) => corrections[record] !== record);
    const kept = first === undefined ? undefined : keptRecordOf(marking, first);
    for (const record of records)
      links.set(record, corrections[record] ?? (record === kept ? record : (first ?? record)));
  }
  return links;
}

/** Corrections have no loops, but a rename can regroup their records into one. Its earliest record then names the row. */
function headOf(record: PersonId, links: ReadonlyMap<PersonId, PersonId>): PersonId {
  const path: PersonId[] = [];
  let current = record;
  while (!path.includes(current)) {
    path.push(current);
    current = links.get(current) ?? current;
  }
  return byJoining(path.slice(path.indexOf(current)))[0] ?? current;
}

function byJoining(records: readonly PersonId[]): PersonId[] {
  return records.toSorted((a, b) => numberOf(a) - numberOf(b));
}

/** A later device changes neither the name nor the ID. A name that the teacher has given to any device does. */
export function identityOfRow({ person, records, trusted }: StudentRow, roster: Roster): Identity {
  const { name } = roster.identityOf(records.findLast((record) => roster.isNameFixed(record)) ?? person);
  const identities = [person, ...trusted].map((record) => roster.identityOf(record));
  const studentId = (identities.find(hasId) ?? identities[0])?.studentId;
  return studentId === undefined ? { name } : { name, studentId };
}

/** In what one of a row's records claims to be somebody else than its trusted ones. */
export function identityChecksOf(record: PersonId, { trusted }: StudentRow, roster: Roster): RowCheck[] {
  if (trusted.includes(record)) return [];
  const own = roster.identityOf(record);
  const known = trusted.map((other) => roster.identityOf(other));
  const hasKnownName = roster.isNameFixed(record) || known.some((other) => haveSimilarNames(own, other));
  const hasKnownId =
    !hasId(own) || known.some(({ studentId = '' }) => idKey(studentId) === idKey(own.studentId ?? ''));
  return [...(hasKnownName ? [] : ['name' as const]), ...(hasKnownId ? [] : ['id' as const])];
}

/** The records whose answers a device may read. Taking a classmate's name, at any time, must not show what they answered. */
export function recordsSeenBy(record: PersonId, row: StudentRow): readonly PersonId[] {
  return row.trusted.includes(record) ? row.trusted : [record];
}
