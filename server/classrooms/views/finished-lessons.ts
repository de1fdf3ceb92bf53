import type { AskedQuestion } from '../../../shared/teaching/asked-question.ts';
import type { ActLesson } from '../state/classroom-state.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';

type Sections = Pick<StoredClassroom, 'history' | 'questions'>;

export type FinishedLesson = {
  readonly act: number;
  readonly lesson: ActLesson;
  readonly prediction: AskedQuestion;
  readonly apply: AskedQuestion | undefined;
};

/** The lessons that reached their result. One that did so twice counts with its last attempt. */
export function finishedLessons({ history, questions }: Sections): FinishedLesson[] {
  const byLesson = new Map<string, FinishedLesson>();
  for (const [index, { lesson }] of history.all.entries()) {
    const act = index + 1;
    const graded = questions.current.asked.filter(({ role, is }) => role?.act === act && is === 'graded');
    const prediction = graded.find(({ role }) => role?.kind === 'prediction');
    const apply = graded.find(({ role }) => role?.kind === 'apply');
    if (lesson !== null && prediction !== undefined)
      byLesson.set(lessonKey(lesson), { act, lesson, prediction, apply });
  }
  return [...byLesson.values()];
}

/** A teacher's own file often keeps the ID of the lesson that it was copied from. */
export function lessonKey({ id, title }: ActLesson): string {
  return `${id} ${title}`;
}
