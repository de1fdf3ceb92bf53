import { PersonName, withoutNumber } from '../../../shared/classroom/person-name.ts';
import { idKey, isPlaceholderId } from '../../../shared/classroom/student-id.ts';
import type { Gradebook } from '../../../shared/wire/gradebook.ts';

type Row = Gradebook['students'][number];

/**
 * Gives one row to a student who joined several times under one ID, with their name spelled or shortened in any way.
 * Anybody can type those, so rows whose marks disagree stay apart for the instructor to judge.
 */
export function combineRows(rows: readonly Row[]): Row[] {
  const groups: Row[][] = [];
  const groupsById = new Map<string, Row[][]>();
  for (const row of rows) {
    const { studentId = '' } = row;
    const sameId = isPlaceholderId(studentId) ? [] : (groupsById.get(idKey(studentId)) ?? []);
    const earlier = sameId.find((group) => group.every((other) => haveSimilarNames(row, other)));
    if (earlier === undefined) {
      const group = [row];
      groups.push(group);
      groupsById.set(idKey(studentId), [...sameId, group]);
    } else earlier.push(row);
  }
  return groups.flatMap((group) => {
    const combined = group.reduce(combine);
    const agrees = ({ marks }: Row): boolean =>
      marks.every((mark, i) => mark === null || mark.final === combined.marks[i]?.final);
    return group.every(agrees) ? [combined] : group;
  });
}

/** Initials alone say too little, unless they are the same. */
function haveSimilarNames(one: Row, other: Row): boolean {
  if (withoutNumber(one.name).toLowerCase() === withoutNumber(other.name).toLowerCase()) return true;
  const [first, second] = [new PersonName(one.name), new PersonName(other.name)];
  return first.countSharedParts(second) > 0 && first.isSimilarTo(second);
}

function combine(earlier: Row, later: Row): Row {
  const unmarked = [...new Set([...(earlier.unmarked ?? []), ...(later.unmarked ?? [])])];
  return {
    ...earlier,
    // The fuller name is the one that can reveal a mistyped ID.
    name: new PersonName(later.name).isShortFor(new PersonName(earlier.name)) ? earlier.name : later.name,
    marks: earlier.marks.map((mark, i) => mark ?? later.marks[i] ?? null),
    ...(unmarked.length === 0 ? {} : { unmarked }),
  };
}
