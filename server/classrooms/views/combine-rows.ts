import type { Gradebook } from '../../../shared/wire/gradebook.ts';

type Row = Gradebook['students'][number];

/**
 * Gives one row to a student who joined several times under one name and ID. Anybody can type those, so rows whose
 * marks disagree stay apart for the instructor to judge.
 */
export function combineRows(rows: readonly Row[]): Row[] {
  const groups = new Map<string | Row, Row[]>();
  for (const row of rows) {
    const key = identityKey(row) ?? row;
    const group = groups.get(key) ?? [];
    group.push(row);
    groups.set(key, group);
  }
  return [...groups.values()].flatMap((group) => {
    const combined = group.reduce(combine);
    const agrees = ({ marks }: Row): boolean =>
      marks.every((mark, i) => mark === null || mark.final === combined.marks[i]?.final);
    return group.every(agrees) ? [combined] : group;
  });
}

/** Ignores the number that is appended to a name while the student's other device still has a seat. */
function identityKey({ name, studentId }: Row): string | null {
  return studentId === undefined ? null : `${studentId}\n${name.replace(/ \d+$/, '')}`.toLowerCase();
}

function combine(earlier: Row, later: Row): Row {
  const unmarked = [...new Set([...(earlier.unmarked ?? []), ...(later.unmarked ?? [])])];
  return {
    ...earlier,
    marks: earlier.marks.map((mark, i) => mark ?? later.marks[i] ?? null),
    ...(unmarked.length === 0 ? {} : { unmarked }),
  };
}
