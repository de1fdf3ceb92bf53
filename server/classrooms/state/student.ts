import { skeletonOf } from '../../../shared/classroom/lookalikes.ts';
import { uniqueName } from '../../../shared/classroom/names.ts';
import type { PeopleList, Place, Student } from './file-format.ts';

export function isAt({ places }: Student, { cluster, node }: Place): boolean {
  const last = places.at(-1);
  return last?.cluster === cluster && last.node === node;
}

/** Their browser has not said yet that it has its seat. */
export function isUnconfirmed(student: Student | undefined): boolean {
  return typeof student?.ref === 'string';
}

/** The wanted name, or one like it that none of the others has nor seems to have. */
export function freeName(wanted: string, others: PeopleList['students']): Pick<Student, 'name' | 'skeleton'> {
  const name = uniqueName(wanted, new Set([...others.values()].map(({ skeleton }) => skeleton)));
  return { name, skeleton: skeletonOf(name) };
}
