import type { CourseStudent } from './course-gradebook.ts';
import { isShortFor, nameKey, nameKeys, parseId, withoutNumber, wordsOf } from './keys.ts';

/** Finds the students of a course by what somebody typed. */
export class CourseIndex {
  readonly #accounts: ReadonlyMap<string, CourseStudent[]>;
  readonly #names: ReadonlyMap<string, CourseStudent[]>;
  readonly #nameWords: ReadonlyMap<string, CourseStudent[]>;

  constructor(students: readonly CourseStudent[]) {
    this.#accounts = indexBy(students, ({ ids }) => ids.map((id) => parseId(id).account));
    this.#names = indexBy(students, ({ name }) => nameKeys(name));
    this.#nameWords = indexBy(students, ({ name }) => wordsOf(name));
  }

  /** Everybody whom the ID fits, in any column. An exact match does not outrank one without leading zeros. */
  byId(id: string): readonly CourseStudent[] {
    const { account, domain } = parseId(id);
    const students = this.#accounts.get(account) ?? [];
    return domain === null ? students : students.filter((student) => hasAddress(student, account, domain));
  }

  byName(name: string): readonly CourseStudent[] {
    return this.#names.get(nameKey(name)) ?? this.#names.get(nameKey(withoutNumber(name))) ?? [];
  }

  /** Everybody whom the name could be short for, and who shares a whole word with it. */
  byShortName(name: string): readonly CourseStudent[] {
    const candidates = new Set(wordsOf(name).flatMap((word) => this.#nameWords.get(word) ?? []));
    return [...candidates].filter((student) => isShortFor(name, student.name));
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
): Map<string, CourseStudent[]> {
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
