import { afterEach, expect, test, vi } from 'vitest';
import { LessonDriver } from '#server/classrooms/teaching/lesson-driver.ts';
import { STAGED } from './example.ts';
import { VirtualClass } from './virtual-class.ts';

const RESULT = { reason: 'Green never reached n1.', explanation: 'The partition dropped the message.' };
const LESSON = { ...STAGED, words: { ...STAGED.words, slides: { ...STAGED.words.slides, result: RESULT } } };
const REASONS = [RESULT.reason, RESULT.explanation, LESSON.words.explains];

afterEach(() => void vi.restoreAllMocks());

/** Makes the screens see another grade for the prediction than the one that its lesson was checked for. */
function gradeAs(right: number | null): void {
  const original = LessonDriver.prototype.asked;
  vi.spyOn(LessonDriver.prototype, 'asked').mockImplementation(function (role) {
    const asked = original.call(this, role);
    if (role !== 'prediction' || asked?.is !== 'graded') return asked;
    const grades = Object.entries(asked.grades).map(([cluster, grade]) => [cluster, { ...grade, right }]);
    return { ...asked, grades: Object.fromEntries(grades) };
  });
}

test.each([
  ['the expected answer has', LESSON.expected, REASONS],
  ['another answer lacks', 0, []],
  ['an undecided result lacks', null, []],
])('%s the lesson’s reasons, on the wall, on phones and for a player alone', async (_, right, reasons) => {
  gradeAs(right);
  const room = await VirtualClass.open(LESSON, 1);
  await room.playTo('predict');
  await room.vote(room.students[0], 1);
  await room.playTo('result');
  const reasonsIn = (...views) => REASONS.filter((reason) => JSON.stringify(views).includes(reason));
  expect(reasonsIn(room.wall.slide.content, room.teacher.notes.explanation)).toEqual(reasons);
  expect(reasonsIn(room.students[0].activity)).toEqual(reasons);
});

test('a result’s caption stays a phone’s heading whatever the answer, as in 0.10.0', async () => {
  gradeAs(0);
  const result = { ...RESULT, caption: 'The run has ended.' };
  const room = await VirtualClass.open(
    { ...LESSON, words: { ...LESSON.words, slides: { ...LESSON.words.slides, result } } },
    1,
  );
  await room.playTo('result');
  expect(room.students[0].activity.step.heading).toBe(result.caption);
  expect(room.wall.slide.content).not.toHaveProperty('reason');
});
