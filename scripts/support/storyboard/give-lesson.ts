import * as v from 'valibot';
import { randomAt } from '#shared/base/random.ts';
import { encodeAnswer } from '#shared/teaching/exercises/answer.ts';
import { exerciseAround } from '#shared/teaching/exercises/exercise.ts';
import { kindOf } from '#shared/teaching/exercises/kinds.ts';
import { Lesson } from '#shared/teaching/lesson.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { compileRun, MAIN_RUN } from '#shared/teaching/planning/scripts.ts';
import type { Slide, SlideQuestion } from '#shared/teaching/slide.ts';
import { stepsOf } from '#shared/teaching/planning/steps.ts';
import { inOwnTranslation } from '#shared/teaching/translation/translate.ts';
import type { Camera } from './camera.ts';
import { PhoneCheck } from './check-phones.ts';
import type { Server } from './server.ts';
import { SimulatedClass, type StudentFeed } from './simulated-class.ts';

/** Views are sent four times a second, and the server takes two presses a second. */
const SETTLE_MS = 500;
/** After a heal, a message can wait five seconds for its next retransmission. */
const CONVERGE_MS = 6000;

/** A slide at its end. */
type GivenSlide = {
  readonly slide: Slide;
  readonly id: string;
  /** Where a phone's facts differ from the wall's. */
  readonly phoneProblems: readonly string[];
  readonly feeds: readonly StudentFeed[];
};

/**
 * Gives a lesson from its lobby to its summary, and yields each slide. Every branch of a fork is played. The caller may
 * stop early. Without a `camera` for the wall, the class is for a look at its phones, so every node gets a student.
 */
export async function* giveLesson(
  server: Server,
  camera: Camera | null,
  file: unknown,
  { students, language }: { readonly students: number; readonly language: string | undefined },
): AsyncGenerator<GivenSlide> {
  const { clock, origin } = server;
  const simulated = await SimulatedClass.open(server, file, language);
  try {
    const lesson = inOwnTranslation(v.parse(Lesson, file), language);
    const check = new PhoneCheck(planOf(lesson));
    const { nodes } = compileRun(lesson, MAIN_RUN).header;
    await simulated.admit(camera === null ? Math.max(students, nodes.length) : students, camera === null);
    if (camera !== null) await clock.during('the wall', camera.openWall(origin + simulated.room.screenUrl));
    for (;;) {
      await clock.pass(SETTLE_MS);
      await clock.until(`the end of slide ${simulated.view.slide.index}`, () => isOver(simulated));
      // Once a goal is closed, time runs on after the scene, and the class watches the copies come to agree.
      const planned = planOf(lesson).slides[simulated.view.slide.index]?.spec;
      if (planned?.kind === 'scene' && planned.closesGoal === true) await clock.pass(CONVERGE_MS);
      await answer(server, simulated, lesson);
      await clock.until('the phones', () =>
        simulated.phones.every(({ activity }) => activity?.step?.slide === simulated.view.slide.index),
      );
      const { slide, notes } = simulated.view;
      const { spec = slide.content } = planOf(lesson).slides[slide.index] ?? {};
      yield {
        slide,
        id: 'id' in spec ? spec.id : spec.kind,
        phoneProblems: check.problems(slide, simulated.phones),
        feeds: simulated.takeFeeds(),
      };
      if (notes.next.does === 'end') break;
      const unplayed =
        slide.fork?.at === 'branch' ? -1 : (slide.fork?.options.findIndex(({ isPlayed }) => !isPlayed) ?? -1);
      await simulated.move('next', unplayed === -1 ? undefined : unplayed);
    }
  } finally {
    await simulated.end().finally(() => simulated.disconnect());
  }
}

export function isOver({ view: { slide, notes } }: SimulatedClass): boolean {
  const { content } = slide;
  const isPlaying = 'isPlaying' in content && content.isPlaying;
  const isReplaying = content.kind === 'debrief' && content.report === null;
  return !isPlaying && !isReplaying && (notes.next.does === 'slide' || notes.next.does === 'end');
}

/** Votes on an open question, twice on the prediction. Before a goal is graded, tries the script's way to it. */
async function answer({ clock }: Server, simulated: SimulatedClass, lesson: Lesson): Promise<void> {
  const { slide } = simulated.view;
  const plan = planOf(lesson);
  if (lesson.goal !== undefined && slide.index === plan.gradingSlide - 1) {
    let now = plan.askedAt;
    for (const { at, command, kind } of stepsOf(compileRun(lesson, MAIN_RUN))) {
      if (at < plan.askedAt || kind !== 'card' || command.kind !== 'operate') continue;
      await clock.pass(at - now);
      now = at;
      await simulated.send(command.node, command.operation);
    }
    await clock.pass(lesson.script.until - now + SETTLE_MS);
  }
  if (slide.content.kind !== 'question' || slide.content.question.kind === 'goal') return;
  const exercise = exerciseAround(plan, slide.index);
  if (exercise !== null) {
    const { choices, details } = kindOf(exercise.task).form(
      exercise.task,
      exercise.words.options ?? {},
      lesson,
    );
    const sizes = [choices.length, ...details];
    await simulated.vote((student) =>
      encodeAnswer(
        sizes.map((size, part) => randomAt(randomAt(student, slide.index), part) % size),
        sizes,
      ),
    );
    return clock.pass(SETTLE_MS);
  }
  const { question } = slide.content;
  const isPrediction = slide.index === plan.questionSlide;
  const closing = slide.fork === undefined ? lesson.apply?.expected : 0;
  const expected = Math.round((isPrediction ? (lesson.teacherAnswer ?? lesson.expected) : closing) ?? 0);
  if (isPrediction) {
    await simulated.vote((student) => guess(question, student));
    await simulated.move('vote-again');
  }
  // Made-up votes, so that the bars have something to show.
  await simulated.vote((student) => (student % 5 < 3 ? expected : guess(question, student)));
  await clock.pass(SETTLE_MS);
}

/** Spreads the students evenly over the possible answers. */
function guess({ range, choices }: SlideQuestion, student: number): number {
  const place = student % choices.length;
  return range === null
    ? place
    : range.min + Math.floor((place * (range.max - range.min + 1)) / choices.length);
}
