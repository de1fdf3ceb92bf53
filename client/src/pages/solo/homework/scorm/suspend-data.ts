import * as v from 'valibot';
import { questionKey } from '#shared/lessons/question-key.ts';
import { SkillStanding, type LessonResult } from '#client/src/features/results/result-file.ts';

/*
 * SCORM 1.2 keeps 4,096 characters between visits, which is room for marks but not for texts or a running class:
 *
 *   qc1;ATTEMPT;KEY,VERSION,F,MARKS;KEY,VERSION,U,MARKS…
 *
 * F is a finished lesson and U an unfinished one. A mark is a digest of its question, and then R (right), W (wrong) or
 * N (not graded). A skill has no marks, and two more fields: KEY,VERSION,U,,LEVEL,CASES.
 */

const FORMAT = 'qc1';
const QUESTION_DIGITS = 4;
const MARK = new RegExp(`([0-9a-f]{${QUESTION_DIGITS}})([RWN])`, 'g');

export type Suspended = {
  /** Random. It is new whenever the course site starts the student afresh. */
  readonly attempt: string;
  readonly results: Readonly<Record<string, LessonResult | undefined>>;
};

/** The part of a result that is kept. */
export function marksOnly({ version, isFinished, questions, practice }: LessonResult): LessonResult {
  return {
    id: '',
    title: '',
    version,
    isFinished,
    questions: questions.map(({ text, isRight }) => ({
      text: questionKey(version, text).slice(0, QUESTION_DIGITS),
      answer: null,
      isRight,
    })),
    ...(practice !== undefined && { practice }),
  };
}

/** The results must have been through `marksOnly`. */
export function encodeSuspended({ attempt, results }: Suspended): string {
  const lessons = Object.entries(results).flatMap(([key, result]) => {
    if (result === undefined) return [];
    const marks = result.questions.map(
      ({ text, isRight }) => text + (isRight === null ? 'N' : isRight ? 'R' : 'W'),
    );
    const standing = result.practice === undefined ? [] : [result.practice.level, result.practice.cases];
    return [key, result.version ?? '', result.isFinished ? 'F' : 'U', marks.join(''), ...standing].join(',');
  });
  return [FORMAT, attempt, ...lessons].join(';');
}

/** Null for a first visit. */
export function decodeSuspended(text: string): Suspended | null {
  const [format, attempt = '', ...lessons] = text.trim().split(';');
  if (format !== FORMAT || attempt === '') return null;
  const results = lessons.map((lesson): [string, LessonResult] => {
    const [key = '', version = '', state, marks = '', level, cases] = lesson.split(',');
    const questions = [...marks.matchAll(MARK)].map(([, question = '', mark]) => ({
      text: question,
      answer: null,
      isRight: mark === 'N' ? null : mark === 'R',
    }));
    const result = { id: '', title: '', version: version || undefined, isFinished: state === 'F', questions };
    const practice = { level: Number(level), cases: Number(cases) };
    return [key, v.is(SkillStanding, practice) ? { ...result, practice } : result];
  });
  return { attempt, results: Object.fromEntries(results) };
}
