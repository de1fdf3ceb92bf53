import { currentEngine } from '#shared/engine/engines.ts';
import { exerciseAround, revealExercise } from '#shared/teaching/exercises/exercise.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { inLessonLanguage } from '#shared/teaching/translation/lesson-scope.ts';
import type { MarkingPatch } from '#shared/wire/marks.ts';
import type { Jobs } from '#server/jobs/pool.ts';
import { needsRehearsal } from '../state/marks/answer-key.ts';
import type { KeyedPatch } from '../state/marks/corrections.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import type { LessonLibrary } from './lesson-library.ts';

type Sources = {
  readonly stored: Pick<StoredClassroom, 'questions' | 'history' | 'marking'>;
  readonly library: LessonLibrary;
  readonly jobs: Jobs;
  /** Undefined if the recording is gone. */
  readonly engineOf: (recording: string) => Promise<number | undefined>;
};

/**
 * Adds the right votes to each unrevealed exercise that a patch counts. They are stored only when an exercise is
 * revealed, so bots play its lesson again. Throws what `Jobs.run` throws.
 */
export async function withRehearsedKeys(patch: MarkingPatch, sources: Sources): Promise<KeyedPatch> {
  const { questions: log, marking } = sources.stored;
  const questions: NonNullable<KeyedPatch['questions']> = { ...patch.questions };
  for (const [number, change] of Object.entries(questions)) {
    const index = Number(number) - 1;
    const asked = log.current.asked[index];
    if (change === null || asked === undefined || !needsRehearsal(asked)) continue;
    const { isCounted, right: key = null } = { ...marking.current.questions[number], ...change };
    if (isCounted !== true || key !== null) continue;
    const right = await rightVotesOf(asked, index, sources);
    if (right !== null) questions[number] = { ...change, right: [...right], isRehearsed: true };
  }
  return { ...patch, questions };
}

/** Null if the lesson is not stored, or cannot be played. */
async function rightVotesOf(
  asked: AskedQuestion,
  index: number,
  { stored: { history }, library, jobs, engineOf }: Sources,
): Promise<readonly number[] | null> {
  const act = asked.role?.act ?? 0;
  const lesson = history.positionOf(act)?.lesson;
  const exercise = lesson && asked.exercise && exerciseAround(planOf(lesson), asked.exercise.slide);
  if (lesson === undefined || !exercise) return null;
  const engine = (await engineOf(history.all[act - 1]?.clusters[0] ?? '')) ?? currentEngine.number;
  const prepared = (await library.rehearsalOf(lesson, engine, jobs))?.stills[exercise.slide]?.exercise;
  const event = inLessonLanguage(lesson, () => revealExercise({ ...exercise, index, asked }, prepared, []));
  return event.kind === 'mark' ? event.rightVotes : null;
}
