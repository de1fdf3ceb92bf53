import { PersonName, withoutNumber } from '#shared/classroom/person-name.ts';
import { parseId } from '#shared/classroom/student-id.ts';
import type { CourseStudent } from './course-gradebook.ts';

type Index = ReadonlyMap<string, readonly CourseStudent[]>;

/** Finds the students of a course by what somebody typed. */
export class CourseIndex {
  readonly #accounts: Index;
  readonly #names: Index;
  readonly #initials: Index;

  constructor(students: readonly CourseStudent[]) {
    this.#accounts = indexBy(students, ({ ids }) => ids.map((id) => parseId(id).account));
    this.#names = indexBy(students, ({ parsedName }) => parsedName.keys);
    this.#initials = indexBy(students, ({ parsedName }) => parsedName.initials);
  }

  /** Everybody whom the ID fits, in any column. An exact match does not outrank one without leading zeros. */
  byId(id: string): readonly CourseStudent[] {
    const { account, domain } = parseId(id);
    const students = this.#accounts.get(account) ?? [];
    return domain === null ? students : students.filter((student) => hasAddress(student, account, domain));
  }

  byName(name: PersonName): readonly CourseStudent[] {
    const found = lookUp(this.#names, name.keys);
    return found.length > 0 ? found : lookUp(this.#names, new PersonName(withoutNumber(name.text)).keys);
  }

  /** Everybody whose name could have something in common with this one. */
  byInitials(name: PersonName): readonly CourseStudent[] {
    return lookUp(this.#initials, name.initials);
  }
}

/** A username stands for an address, unless the file shows that the student's addresses are at other domains. */
function hasAddress({ ids }: CourseStudent, account: string, domain: string): boolean {
  const parsed = ids.map(parseId);
  const domains = parsed.flatMap((id) => id.domain ?? []);
  const takesDomain = domains.length === 0 || domains.includes(domain);
  return parsed.some(
    (id) => id.account === account && (id.domain === null ? takesDomain : id.domain === domain),
  );
}

function indexBy(
  students: readonly CourseStudent[],
  keysOf: (student: CourseStudent) => readonly string[],
): Index {
  const index = new Map<string, CourseStudent[]>();
  for (const student of students) {
    for (const key of new Set(keysOf(student))) {
      if (key === '') continue;
      const found = index.get(key) ?? [];
      found.push(student);
      index.set(key, found);
    }
  }
  return index;
}

function lookUp(index: Index, keys: readonly string[]): CourseStudent[] {
  return [...new Set(keys.flatMap((key) => index.get(key) ?? []))];
}
