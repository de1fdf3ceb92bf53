import { asciiDigits } from '#shared/base/digits.ts';
import { PersonName } from '#shared/classroom/person-name.ts';
import { idKey, isPlaceholderId } from '#shared/classroom/student-id.ts';
import { formatList } from '#shared/text/lists.ts';
import type { ResultFile } from '#client/src/features/results/result-file.ts';
import { entry } from './entry.ts';
import { t } from './messages.ts';

const NAMES_SHOWN = 3;

/** One person, and all that they have handed in. */
export type Student = {
  /** In the order in which they were saved, without duplicates. */
  readonly files: readonly ResultFile[];
  /** From the latest file. */
  readonly name: string;
  /** The latest that the student gave, or empty. */
  readonly studentId: string;
};

export type Roster = {
  readonly students: readonly Student[];
  /** Files that were identical to another one. */
  readonly duplicates: number;
};

/**
 * Decides whose each file is, whatever their order. Within one browser, the same name or the same ID is enough. Two
 * browsers need the same ID and similar names, because a name alone may be a namesake's and an ID alone mistyped.
 */
export function rosterOf(all: readonly ResultFile[]): Roster {
  const files = bySavingTime([...new Map(all.map((file) => [JSON.stringify(file), file])).values()]);
  const inOneBrowser = [...groupBy(files, ({ browser }) => [browser]).values()].flatMap(studentsOfBrowser);
  const withoutId = inOneBrowser.filter((student) => idKeysOf(student).length === 0);
  // Only a student's latest ID counts here, so that a corrected typo does not join them with a classmate.
  const joined = [...groupBy(inOneBrowser, idKeysOf).values()].flatMap(joinSimilarNames);
  return { students: [...joined, ...withoutId], duplicates: all.length - files.length };
}

/** A name without what depends on the keyboard. Accents stay: Hùng and Hưng may share a computer. */
function plainName(name: string): string {
  return asciiDigits(name.normalize('NFKC'))
    .toLowerCase()
    .replace(/\p{Cf}/gu, '')
    .replace(/[’‘ʼ]/g, "'")
    .replace(/\s+/g, ' ')
    .replace(/(?<=[\p{sc=Han}\p{sc=Hangul}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}]) /gu, '');
}

/** Points out a student's other names, and other students who have the same name, the same ID or the same browser. */
export function identityNotes(students: readonly Student[]): (student: Student) => string[] {
  const byName = groupBy(students, nameKeysOf);
  const byId = groupBy(students, idKeysOf);
  const byBrowser = groupBy(students, browsersOf);
  return (student) => {
    const othersIn = (groups: ReadonlyMap<string, readonly Student[]>, keys: readonly string[]): Student[] =>
      [...new Set(keys.flatMap((key) => groups.get(key) ?? []))].filter((other) => other !== student);
    const sameBrowser = new Set(othersIn(byBrowser, browsersOf(student)));
    const hasNamesake = othersIn(byName, nameKeysOf(student)).some((other) => !sameBrowser.has(other));
    const sameId = othersIn(byId, idKeysOf(student));
    const earlierNames = student.files.filter(({ name }) => plainName(name) !== plainName(student.name));
    return [
      ...(earlierNames.length > 0 ? [t('table.otherNames', { names: namesOf(earlierNames) })] : []),
      ...(hasNamesake ? [t('table.namesake')] : []),
      ...(sameId.length > 0 ? [t('table.sameId', { names: namesOf(sameId) })] : []),
      ...(sameBrowser.size > 0 ? [t('table.sameBrowser', { names: namesOf([...sameBrowser]) })] : []),
    ];
  };
}

/** The first few names, each once. */
export function namesOf(people: readonly { readonly name: string }[]): string {
  const all = [...new Set(people.map(({ name }) => name))];
  const names = formatList(all.slice(0, NAMES_SHOWN), 'commas');
  return all.length > NAMES_SHOWN ? t('table.moreNames', { names, more: all.length - NAMES_SHOWN }) : names;
}

/** Files that share a name or an ID are one student's, also through a third file. */
function studentsOfBrowser(files: readonly ResultFile[]): Student[] {
  const keysOf = (file: ResultFile): string[] => [
    `name ${plainName(file.name)}`,
    ...idKeysOf(file).map((id) => `id ${id}`),
  ];
  const unvisited = groupBy(files, keysOf);
  return files.flatMap((first) => {
    if (!keysOf(first).some((key) => unvisited.has(key))) return [];
    const own = new Set([first]);
    for (const file of own)
      for (const key of keysOf(file)) {
        for (const linked of unvisited.get(key) ?? []) own.add(linked);
        unvisited.delete(key);
      }
    return studentOf([...own]);
  });
}

/** A name must be similar to all others in its group, or "A" would join Ana and Al. */
function joinSimilarNames(sameId: readonly Student[]): Student[] {
  const groups: { readonly names: PersonName[]; readonly files: ResultFile[] }[] = [];
  for (const student of sameId) {
    const name = new PersonName(student.name);
    const group = groups.find(({ names }) => names.every((other) => name.isSimilarTo(other)));
    group?.names.push(name);
    group?.files.push(...student.files);
    if (group === undefined) groups.push({ names: [name], files: [...student.files] });
  }
  return groups.map(({ files }) => studentOf(files));
}

function studentOf(unsorted: readonly ResultFile[]): Student {
  const files = bySavingTime(unsorted);
  const studentId = files.findLast((file) => idKeysOf(file).length > 0)?.studentId?.trim() ?? '';
  return { files, name: files.at(-1)?.name ?? '', studentId };
}

function idKeysOf({ studentId = '' }: { readonly studentId?: string | undefined }): string[] {
  return isPlaceholderId(studentId) ? [] : [idKey(studentId)];
}

/** A name in any spelling or word order. */
function nameKeysOf({ name }: Student): string[] {
  return [plainName(name), ...new PersonName(name).keys];
}

function browsersOf({ files }: Student): string[] {
  return files.map(({ browser }) => browser);
}

export function bySavingTime(files: readonly ResultFile[]): ResultFile[] {
  return files.toSorted((a, b) => Date.parse(a.savedAt) - Date.parse(b.savedAt));
}

/** An item is in the group of each of its keys. */
function groupBy<Item>(
  items: readonly Item[],
  keysOf: (item: Item) => readonly string[],
): Map<string, Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) for (const key of new Set(keysOf(item))) entry(groups, key, () => []).push(item);
  return groups;
}
