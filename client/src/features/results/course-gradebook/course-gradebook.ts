import { FileTextError } from '../../../../../shared/base/file-text.ts';
import { readDelimitedFile, type DelimitedFile, type Row } from './delimited-file.ts';
import { exactKey, idKey, nameKey, parseId } from './keys.ts';
import { blackboardLayout } from './sites/blackboard.ts';
import { brightspaceLayout } from './sites/brightspace.ts';
import { canvasLayout } from './sites/canvas.ts';
import type { GradeColumn, Layout } from './sites/layout.ts';
import { moodleWorksheetLayout } from './sites/moodle-worksheet.ts';
import { moodleLayout } from './sites/moodle.ts';
import { spreadsheetLayout } from './sites/spreadsheet.ts';
import { mostlyHolds, tableOf, textAt, type Column, type Table } from './table.ts';

export type CourseStudent = {
  /** Several if they are listed once for each section, for example. */
  readonly rows: readonly Row[];
  readonly name: string;
  readonly ids: readonly string[];
  /** The course site would ignore a new grade. */
  readonly isLocked: boolean;
};

/** A gradebook that Canvas, Moodle, Blackboard, Brightspace or another site exported. */
export type CourseGradebook = {
  readonly file: DelimitedFile;
  readonly columns: readonly GradeColumn[];
  /** Why some grade items are not among the columns, to follow the file's name. */
  readonly advice: string | undefined;
  readonly students: readonly CourseStudent[];
  readonly decimalMark: '.' | ',';
  /** The file has semicolons, which suggest a decimal comma, but no number that confirms it. */
  readonly isDecimalMarkAssumed: boolean;
  /** A spreadsheet has rounded some IDs to the form `1.23457E+11`. */
  readonly hasRoundedIds: boolean;
};

/** Moodle and Blackboard translate their titles. */
const ID_TITLE =
  /(?:^|[^\p{L}])id(?:$|[^\p{L}])|(?:defined|user|student|net)id$|mail|user ?name|login|student n(?!ame)|matr[ií][ck]|anmeldename|benutzername|gebruikersnaam|identifi[ac]|utilisateur|utente|courriel|usu[aá]rio|correo|学号/iu;
const NAME_TITLE =
  /^student$|name$|^(?:pré)?nom\b|^nombre\b|^apellido|^(?:cog|sobre)?nome\b|naam$|^(?:[姓氏]名?|名)$/i;
const COURSE_TITLE = /^(?:child )?(?:course|section|group|team|term)s?[ _]?(?:id|name|code)?$/i;
/** What a file has in place of a missing ID. A student without one may type the same. */
const NO_ID = /^(?:[-–—?0]*|n\/a|none|null|unknown)$/;

/** `knownIds` are the class's own, which reveal an ID column whose title is in any language. Throws FileTextError. */
export function readCourseGradebook(bytes: Uint8Array, knownIds: readonly string[]): CourseGradebook {
  const file = readDelimitedFile(bytes);
  const table = tableOf(file.rows);
  const layout = layoutOf(table);
  const { idColumns, nameColumns } = identityColumns(
    table.columns.filter((column) => !layout.results.includes(column) && !COURSE_TITLE.test(column.title)),
    knownIds,
  );

  const listings = table.rows
    .filter((row) => layout.headerRows?.includes(row) !== true)
    .map((row) => {
      const cellsIn = (columns: readonly Column[]): string[] =>
        columns.map(({ index }) => textAt(row, index)).filter((text) => exactKey(text) !== '');
      const isLocked = layout.isLocked?.(row) ?? false;
      const ids = cellsIn(idColumns).filter((id) => !NO_ID.test(exactKey(id)));
      return { rows: [row], name: cellsIn(nameColumns).join(' '), ids, isLocked };
    })
    .filter(({ name, ids }) => name !== '' || ids.length > 0);
  const students = mergeListings(listings);
  if (students.length === 0) throw new FileTextError('has no students');

  const identities = new Set([...idColumns, ...nameColumns].map(({ index }) => index));
  const columns = layout.grades.filter(({ index }) => !identities.has(index));
  if (columns.length === 0)
    throw new FileTextError(
      layout.advice ?? 'has no grade column: add an item with points in your course site and export it again',
    );

  const cells = table.columns.flatMap(({ index, values }) => (identities.has(index) ? [] : values));
  const decimalMark = layout.decimalMark ?? decimalMarkOf(cells) ?? (file.delimiter === ';' ? null : '.');
  return {
    file,
    columns,
    advice: layout.advice,
    students,
    decimalMark: decimalMark ?? ',',
    isDecimalMarkAssumed: decimalMark === null,
    hasRoundedIds: students.some(({ ids }) => ids.some((id) => /^\d[.,]\d+E\+\d+$/i.test(id))),
  };
}

/** Rows are one student's if they have the same name, and one has all of the other's IDs. A name alone is not enough. */
function mergeListings(listings: readonly CourseStudent[]): CourseStudent[] {
  const includesIds = (one: CourseStudent, other: CourseStudent): boolean =>
    other.ids.length > 0 && other.ids.every((id) => one.ids.some((own) => idKey(own) === idKey(id)));
  const students: CourseStudent[] = [];
  const positionsByName = new Map<string, number[]>();
  for (const listing of listings) {
    const key = nameKey(listing.name) || listing.ids.map(idKey).join(' ');
    const positions = positionsByName.get(key) ?? [];
    const position = positions.find((at) => {
      const student = students[at];
      return student !== undefined && (includesIds(student, listing) || includesIds(listing, student));
    });
    const earlier = students[position ?? -1];
    if (position === undefined || earlier === undefined) {
      positionsByName.set(key, [...positions, students.length]);
      students.push(listing);
      continue;
    }
    students[position] = {
      rows: [...earlier.rows, ...listing.rows],
      name: earlier.name,
      ids: includesIds(earlier, listing) ? earlier.ids : listing.ids,
      isLocked: earlier.isLocked || listing.isLocked,
    };
  }
  return students;
}

function layoutOf(table: Table): Layout {
  return (
    canvasLayout(table) ??
    blackboardLayout(table) ??
    brightspaceLayout(table) ??
    moodleWorksheetLayout(table) ??
    moodleLayout(table) ??
    spreadsheetLayout(table)
  );
}

function identityColumns(columns: readonly Column[], knownIds: readonly string[]) {
  const known = new Set(knownIds.flatMap((id) => [idKey(id), parseId(id).account]));
  // A short number might also be a grade, and a capitalised word a name.
  const isKnownId = (text: string): boolean =>
    known.has(idKey(text)) && idKey(text).length > 3 && /[\d@]/.test(text);
  const holdsUsernames = (column: Column): boolean =>
    !NAME_TITLE.test(column.title) &&
    mostlyHolds(column, /^#?[a-z][a-z\d._-]+$/) &&
    column.values.some((text) => known.has(idKey(text)));
  const idColumns = columns.filter(
    (column) =>
      ID_TITLE.test(column.title) ||
      mostlyHolds(column, /^[^\s@]+@[^\s@]+$/) ||
      column.values.some(isKnownId) ||
      holdsUsernames(column),
  );
  if (idColumns.length === 0)
    throw new FileTextError('has no column of IDs, usernames or email addresses: export it with one of them');

  const others = columns.filter((column) => !idColumns.includes(column));
  const named = others.filter(({ title }) => NAME_TITLE.test(title));
  // Without a known title, take the leading columns, where course sites put the name.
  const leading = others.filter((column) => column.index < 2 && mostlyHolds(column, /^\D+$/));
  return { idColumns, nameColumns: named.length > 0 ? named : leading };
}

/** The mark that the file's numbers use, if any has decimals. */
function decimalMarkOf(cells: readonly string[]): '.' | ',' | null {
  const example = cells.find((text) => /^\d+(?:[.,]\d{3})*[.,](?:\d{1,2}|\d{4,})\s?%?$/.test(text));
  if (example === undefined) return null;
  return /,\d+\s?%?$/.test(example) ? ',' : '.';
}
