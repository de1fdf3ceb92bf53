import { strToU8, zipSync } from 'fflate';
import { toCsv } from '#client/src/features/analysis/csv.ts';
import { verdictName } from '#client/src/features/challenges/verdict-name.ts';
import { slugOf } from '#client/src/text/slug.ts';
import type { Program } from '#client/src/features/results/result-file.ts';
import { t } from './messages.ts';
import type { Student } from './students.ts';

/** `file`: its path in the archive, in a folder that is named after the challenge, and its assignment if it has several. */
export type ProgramRow = Program & {
  readonly name: string;
  readonly studentId: string;
  readonly savedAt: string;
  readonly file: string;
  /** The student has handed in a different program from another browser. */
  readonly needsCheck: boolean;
};

type HandedInProgram = Omit<ProgramRow, 'file'> & { readonly assignment: string | undefined };

/** Each student's latest program in each assignment. */
export function programRows(students: readonly Student[]): ProgramRow[] {
  const programs = students.flatMap(latestPrograms);
  const { compare } = new Intl.Collator();
  const counts = new Map<string, number>();
  return programs
    .map((program) => ({ ...program, folder: folderOf(program, programs) }))
    .sort((a, b) => compare(a.folder, b.folder) || compare(a.name, b.name))
    .map(({ folder, assignment: _assignment, ...row }) => {
      const stem = `${folder}/${slugOf(row.name.normalize('NFKC')) || 'student'}`;
      const count = (counts.get(stem) ?? 0) + 1;
      counts.set(stem, count);
      return { ...row, file: count === 1 ? `${stem}.js` : `${stem}_${count}.js` };
    });
}

/** A later program replaces one from the same browser. Between browsers, only the teacher can decide. */
function latestPrograms({ files, name, studentId }: Student): HandedInProgram[] {
  const handedIn = files.flatMap(({ program, assignment, browser, savedAt }) =>
    program === undefined
      ? []
      : { ...program, assignment, browser, savedAt, task: `${program.challenge} ${assignment}` },
  );
  const byBrowser = new Map(handedIn.map((program) => [`${program.task} ${program.browser}`, program]));
  const distinct = new Map(
    [...byBrowser.values()].map((program) => [`${program.task} ${program.source}`, program]),
  );
  const latest = [...distinct.values()];
  return latest.map(({ task, browser: _browser, ...program }) => {
    const needsCheck = latest.filter((other) => other.task === task).length > 1;
    return { ...program, name, studentId, needsCheck };
  });
}

function folderOf({ challenge, assignment }: HandedInProgram, all: readonly HandedInProgram[]): string {
  const isSetAgain = all.some((other) => other.challenge === challenge && other.assignment !== assignment);
  return isSetAgain && assignment !== undefined ? `${challenge}-${assignment}` : challenge;
}

export function reportedVerdict(challenge: Program['challenge'], verdict: Program['verdict']): string {
  return verdict === null ? t('programs.notTested') : verdictName(challenge, verdict);
}

export function programsZip(rows: readonly ProgramRow[]): Blob {
  const archive = zipSync(Object.fromEntries(rows.map(({ file, source }) => [file, strToU8(source)])));
  return new Blob([new Uint8Array(archive)], { type: 'application/zip' });
}

export function programsCsv(rows: readonly ProgramRow[]): string {
  const hasIds = rows.some(({ studentId }) => studentId !== '');
  return toCsv(
    [
      [
        t('table.name'),
        t('programs.challenge'),
        t('programs.verdict'),
        t('table.savedAt'),
        t('programs.file'),
        ...(hasIds ? [t('table.studentId')] : []),
      ],
      ...rows.map(({ name, studentId, challenge, verdict, savedAt, file }) => [
        name,
        challenge,
        reportedVerdict(challenge, verdict),
        savedAt,
        file,
        ...(hasIds ? [studentId] : []),
      ]),
    ],
    { numeric: [t('table.savedAt')] },
  );
}
