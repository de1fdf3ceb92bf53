import { groupBy } from '#shared/base/group-by.ts';
import type { Exam } from '../draw-exam.ts';
import { wordQuestion, type ExamQuestion } from '../wording.ts';

/** The questions of one skill and level, from which a course site draws. */
export type QuestionGroup = {
  readonly name: string;
  readonly questions: readonly (ExamQuestion & { readonly name: string })[];
};

export function groupsOf({ versions }: Exam, word = wordQuestion): QuestionGroup[] {
  const groups = groupBy(versions.flat().map(word), ({ group }) => group);
  return [...groups].map(([name, questions]) => ({
    name,
    questions: questions.map((question, index) => {
      // Course sites sort by name.
      const number = String(index + 1).padStart(String(questions.length).length, '0');
      return { ...question, name: `${name} ${number}` };
    }),
  }));
}
