type Person = { readonly name: string; readonly ids: readonly string[] };

/** An ID without case, Brightspace's `#`, or the `'` and `="…"` that keep it as text in a spreadsheet. */
export function exactKey(id: string): string {
  return id
    .normalize('NFKC')
    .replace(/[\s\p{Cf}]/gu, '')
    .replace(/^="(.*)"$/, '$1')
    .replace(/^['#]+/, '')
    .toLowerCase();
}

/** A numeric ID without what a spreadsheet drops or adds: leading zeros, separators and `.0`. */
export function numericKey(id: string): string {
  const digits = exactKey(id)
    .replace(/[.,]00?$/, '')
    .replace(/-|[.,'](?=\d{3}(?!\d))/g, '');
  return /^\d+$/.test(digits) ? digits.replace(/^0+/, '') : '';
}

function mailboxKey(id: string): string {
  return /^(.+)@/.exec(exactKey(id))?.[1] ?? '';
}

/** A name's words in any order, without case or accents. */
function nameKey(name: string): string {
  const plain = name.normalize('NFKD').replace(/[\u0300-\u036F]/g, '');
  return (plain.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).sort().join(' ');
}

/** Finds the people of a course by what a student typed. */
export class CourseIndex<P extends Person> {
  readonly #exact: ReadonlyMap<string, P[]>;
  readonly #numeric: ReadonlyMap<string, P[]>;
  readonly #mailbox: ReadonlyMap<string, P[]>;
  readonly #names: ReadonlyMap<string, P[]>;

  constructor(people: readonly P[]) {
    this.#exact = indexBy(people, ({ ids }) => ids.map(exactKey));
    this.#numeric = indexBy(people, ({ ids }) => ids.map(numericKey));
    this.#mailbox = indexBy(people, ({ ids }) => ids.map(mailboxKey));
    this.#names = indexBy(people, ({ name }) => [nameKey(name)]);
  }

  /** The closest matches. An address also matches a username, but not an address at another domain. */
  byId(id: string): readonly P[] {
    const hasNoAddress = ({ ids }: P): boolean => ids.every((each) => mailboxKey(each) === '');
    return (
      this.#exact.get(exactKey(id)) ??
      this.#numeric.get(numericKey(id)) ??
      this.#mailbox.get(exactKey(id)) ??
      this.#exact.get(mailboxKey(id))?.filter(hasNoAddress) ??
      []
    );
  }

  byName(name: string): readonly P[] {
    return this.#names.get(nameKey(name)) ?? [];
  }
}

/** Whether the rows are all of one person, who is listed once for each section, for example. */
export function isOnePerson(people: readonly Person[]): boolean {
  return new Set(people.map(({ name, ids }) => JSON.stringify([name, ids]))).size === 1;
}

function indexBy<P>(people: readonly P[], keysOf: (person: P) => readonly string[]): Map<string, P[]> {
  const index = new Map<string, P[]>();
  for (const person of people) {
    for (const key of new Set(keysOf(person))) {
      if (key === '') continue;
      const found = index.get(key) ?? [];
      found.push(person);
      index.set(key, found);
    }
  }
  return index;
}
