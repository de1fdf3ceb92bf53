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
      byLesson.set(keyOf(lesson), { act, lesson, prediction, apply });
  }
  return [...byLesson.values()];
}

/** The questions of a lesson's earlier attempts, which no score counts. */
export function supersededQuestions(stored: Sections): ReadonlySet<AskedQuestion> {
  const lastActs = new Map(finishedLessons(stored).map(({ lesson, act }) => [keyOf(lesson), act]));
  return new Set(
    stored.questions.current.asked.filter(({ role }) => {
      const lesson = stored.history.lessonOf(role?.act);
      return role !== null && lesson !== null && role.act < (lastActs.get(keyOf(lesson)) ?? 0);
    }),
  );
}

/** A teacher's own file often keeps the ID of the lesson that it was copied from. */
function keyOf({ id, title }: ActLesson): string {
  return `${id} ${title}`;
}
