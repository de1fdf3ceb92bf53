import { FileTextError } from '#shared/base/file-text.ts';
import { PersonName } from '#shared/classroom/person-name.ts';
import { idKey, parseId } from '#shared/classroom/student-id.ts';
import { mostlyHolds, type Column } from './table.ts';

/** What somebody typed when they joined the class. It shows what a column holds, whatever its title. */
export type Identity = { readonly name: string; readonly studentId?: string | undefined };

/** Moodle and Blackboard translate their titles. */
const ID_TITLE =
  /(?:^|[^\p{L}])id(?:$|[^\p{L}])|(?:defined|user|student|net)id$|mail|user ?name|login|student n(?!ame)|matr[ií][ck]|anmeldename|benutzername|gebruikersnaam|identifi[ac]|utilisateur|utente|courriel|usu[aá]rio|correo|логин|[学學][号號]|学[籍生]番号|학번|รหัสนัก/iu;
const NAME_TITLE =
  /^student$|name$|^(?:pré)?nom\b|^nombre\b|^apellido|^(?:cog|sobre)?nome\b|naam$|navn$|namn$|^imi[eę]|^nazwisko|jméno$|příjmení|^(?:soy)?ad[ıi]?$|soyad|^(?:имя|фамилия|фио|прізвище|ім.я)$|^(?:όνομα|επώνυμο|ονοματεπώνυμο)$|^שם(?: פרטי| משפחה| מלא)?$|^الاسم|^ชื่อ|^นามสกุล|[姓氏]名$|^[姓氏名]$|^名[前字]$|^(?:이름|성명|성)$|^(?:フリガナ|ふりがな)$/i;
const COURSE_TITLE = /^(?:child )?(?:course|section|group|team|term)s?[ _]?(?:id|name|code)?$/i;
/** Such a name would make every student's look like the teacher's. */
const OTHER_NAME_TITLE =
  /teacher|tutor|instructor|lecturer|advis[eo]r|supervisor|grader|marker|parent|guardian|class|course|program|school|department|project|file|dozent|kurs|curso|profes|教师|教師|导师|担当|家长|교수/i;

/** `columns`: all that are not about grades. Throws FileTextError if none has IDs. */
export function identityColumns(
  columns: readonly Column[],
  identities: readonly Identity[],
): { readonly idColumns: readonly Column[]; readonly nameColumns: readonly Column[] } {
  const personal = columns.filter(({ title }) => !COURSE_TITLE.test(title));
  const idColumns = findIdColumns(personal, identities);
  if (idColumns.length === 0)
    throw new FileTextError('has no column of IDs, usernames or email addresses: export it with one of them');
  // "User name" may also be the title of real names.
  const others = personal.filter(
    (column) => !idColumns.includes(column) || mostlyHolds(column, /^[^\d ]+ \D+$/),
  );
  const rowCount = Math.max(...idColumns.map(({ values }) => values.length));
  return { idColumns, nameColumns: findNameColumns(others, identities, rowCount) };
}

function findIdColumns(columns: readonly Column[], identities: readonly Identity[]): Column[] {
  const ids = identities.flatMap(({ studentId }) => studentId ?? []);
  const known = new Set(ids.flatMap((id) => [idKey(id), parseId(id).account]));
  // A short number might also be a grade, and a capitalised word a name.
  const isKnownId = (key: string): boolean => known.has(key) && key.length > 3 && /[\d@]/.test(key);
  const holdsUsernames = (column: Column): boolean =>
    !NAME_TITLE.test(column.title) &&
    mostlyHolds(column, /^#?[a-z][a-z\d._-]+$/) &&
    column.values.some((text) => known.has(idKey(text)));
  return columns.filter(
    (column) =>
      ID_TITLE.test(column.title) ||
      mostlyHolds(column, /^[^\s@]+@[^\s@]+$/) ||
      column.values.map(idKey).some(isKnownId) ||
      holdsUsernames(column),
  );
}

/** By title; then by the names of the class that no title has led to; and else the first column that looks like names. */
function findNameColumns(
  all: readonly Column[],
  identities: readonly Identity[],
  rowCount: number,
): Column[] {
  const columns = all.filter(({ title }) => !OTHER_NAME_TITLE.test(title));
  const titled = columns.filter(({ title, values }) => NAME_TITLE.test(title) && values.length > 0);
  const untitled = columns.filter((column) => !titled.includes(column) && couldHoldNames(column, rowCount));
  const found = new Set([...titled, ...withClassNames(untitled, titled, identities)]);
  const first = [...found][0] ?? untitled[0];
  if (first === undefined) return [];
  found.add(first);

  // Given names and family names are next to each other.
  const isOneWord = (column: Column): boolean =>
    mostlyHolds(column, /^[\p{LC}\p{sc=Hebrew}\p{sc=Arabic}-]{2,}$/u);
  const neighbour = untitled.find(
    (column) => Math.abs(column.index - first.index) === 1 && isOneWord(column),
  );
  if (found.size === 1 && titled.length === 0 && isOneWord(first) && neighbour !== undefined)
    found.add(neighbour);
  return all.filter((column) => found.has(column));
}

/** Text in most rows that differs between students, unlike a degree or a tutor. */
function couldHoldNames(column: Column, rowCount: number): boolean {
  const distinct = new Set(column.values).size;
  return mostlyHolds(column, /^[^\d@]+$/) && distinct >= Math.max(Math.min(2, rowCount), rowCount / 2);
}

/** The columns with parts of the class's names that are in no titled column, and in no column with more of them. */
function withClassNames(
  columns: readonly Column[],
  titled: readonly Column[],
  identities: readonly Identity[],
): Column[] {
  const missing = new Set(
    identities.flatMap(({ name }) => [
      ...new PersonName(name).parts,
      // A family name or given name of one character may have a column of its own.
      ...(name.match(/^[\p{sc=Han}\p{sc=Hangul}]|[\p{sc=Han}\p{sc=Hangul}]$/gu) ?? []),
    ]),
  );
  const foundIn = ({ values }: Column): string[] =>
    values.flatMap((text) => [...new PersonName(text).parts].filter((part) => missing.has(part)));
  if (columns.length > 0) for (const part of titled.flatMap(foundIn)) missing.delete(part);
  const ranked = columns
    .map((column) => ({ column, parts: new Set(foundIn(column)) }))
    .sort((a, b) => b.parts.size - a.parts.size);
  const useful: Column[] = [];
  for (const { column, parts } of ranked) {
    if ([...parts].some((part) => missing.has(part))) useful.push(column);
    for (const part of parts) missing.delete(part);
  }
  return useful;
}
