// The exams that this browser has printed. They keep their cases, because after an upgrade a seed may give others.

import * as v from 'valibot';
import { digest } from '#shared/base/digest.ts';
import { parseCase } from '#shared/practice/cases.ts';
import { LevelSchema } from '#shared/practice/levels.ts';
import { SKILL_IDS } from '#shared/practice/skill-ids.ts';
import { PRINTED_EXAM_PREFIX } from '#client/src/features/own-classes/stored-exams.ts';
import { listStorage, readStorage, writeStorage } from '#client/src/ui/storage.ts';
import type { PreparedExam } from './prepare-exam.ts';

export const PRINTED_EXAMS_MAX = 20;

const StoredExam = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    printedAt: v.number(),
    language: v.string(),
    generator: v.string(),
    exam: v.object({
      code: v.string(),
      request: v.object({
        skills: v.array(v.picklist(SKILL_IDS)),
        level: v.nullable(LevelSchema),
        count: v.number(),
        versions: v.number(),
        seed: v.string(),
        title: v.string(),
      }),
      versions: v.pipe(v.array(v.array(v.unknown())), v.nonEmpty()),
    }),
  }),
);

/** Its cases are checked only when it is opened. */
export type PrintedExam = v.InferOutput<typeof StoredExam> & { readonly entry: string };

/** The one that was printed last comes first. */
export function listPrintedExams(): PrintedExam[] {
  return listStorage(PRINTED_EXAM_PREFIX)
    .flatMap(({ name, text }) => {
      const stored = v.safeParse(StoredExam, text);
      return stored.success ? { ...stored.output, entry: name } : [];
    })
    .toSorted((a, b) => b.printedAt - a.printedAt);
}

/** False if the browser refuses to store it. No other exam is then forgotten. */
export function rememberPrintedExam(prepared: PreparedExam): boolean {
  const { exam, language } = prepared;
  const entry = PRINTED_EXAM_PREFIX + digest([exam.code, exam.request.title, language]);
  writeStorage(entry, JSON.stringify({ ...prepared, printedAt: Date.now() }));
  if (readStorage(entry) === null) return false;
  const others = listPrintedExams().filter((printed) => printed.entry !== entry);
  for (const printed of others.slice(PRINTED_EXAMS_MAX - 1)) forgetPrintedExam(printed);
  return true;
}

export function forgetPrintedExam({ entry }: PrintedExam): void {
  writeStorage(entry, null);
}

/** Null if one of its cases is damaged. Load its language before wording it. */
export function openPrintedExam({ exam, language, generator }: PrintedExam): PreparedExam | null {
  const versions = exam.versions.map((cases) => cases.flatMap((stored) => parseCase(stored) ?? []));
  const isWhole = versions.every((cases) => cases.length === exam.request.count);
  return isWhole ? { exam: { ...exam, versions }, language, generator } : null;
}
