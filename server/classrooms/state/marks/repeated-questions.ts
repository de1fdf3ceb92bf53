import { groupBy } from '#shared/base/group-by.ts';
import { canonical } from '#shared/base/json.ts';
import { firstWordingKey } from '#shared/lessons/question-key.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { allGrades } from '#shared/teaching/questions/question-results.ts';
import type { Question } from '#shared/teaching/questions/question.ts';
import { votedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import { sourceQuestionOf } from '#shared/teaching/questions/source-question.ts';
import { sourceOf } from '#shared/teaching/translation/translate.ts';
import { partOfQuestion, type Part } from '../class-parts.ts';
import type { ClassroomState } from '../classroom-state.ts';

/** What a lesson's question asks, in any language. A goal also has the text and answer of a prediction that it replaced. */
type Content = { readonly texts: readonly string[]; readonly answers: readonly string[] };

/** `first`: the index of the first attempt at the same question, which may be its own. */
type EarlierQuestion = { readonly asked: AskedQuestion; readonly first: number };

/** Notes, for the questions from this index on, which earlier one they repeat because a lesson or round is given again. */
export function withFirstAttempts(state: ClassroomState, from: number): ClassroomState {
  if (from >= state.questions.asked.length) return state;
  const all = state.questions.asked.slice(0, from);
  for (const asked of state.questions.asked.slice(from)) {
    const firstAttempt = firstAttemptOf(asked, all, state);
    all.push(firstAttempt === undefined ? asked : { ...asked, firstAttempt });
  }
  return { ...state, questions: { ...state.questions, asked: all } };
}

/** A lesson under another title is another part, so a pre-test and a post-test keep their own marks. */
function firstAttemptOf(
  own: AskedQuestion,
  before: readonly AskedQuestion[],
  state: ClassroomState,
): number | undefined {
  const part = partOfQuestion(own, state.acts);
  if (part.kind === 'polls') return undefined;
  const earlier = before
    .map((asked, index) => ({ asked, first: asked.firstAttempt ?? index }))
    .filter(({ asked }) => asked.role?.kind === own.role?.kind)
    .filter(({ asked }) => partOfQuestion(asked, state.acts).id === part.id);
  if (part.kind === 'lesson') return findInLesson(own, earlier, state);
  const subject = subjectOf(own.question, part);
  return earlier.find(({ asked }) => subjectOf(asked.question, part) === subject)?.first;
}

/** What tells a round's questions apart. A prediction's text changes with the number of students. */
function subjectOf({ topic, text }: Question, { setup }: Part): string {
  if (topic?.kind === 'canvas-vote') return topic.about;
  if (topic?.kind === 'what-if') return `what-if ${topic.id}`;
  if (topic?.kind !== 'canvas') return text;
  // Outside the ready set-ups, a system's settings can change the answer.
  return setup === undefined ? canonical(topic.premise?.rule ?? text) : 'prediction';
}

/**
 * Every copy of a lesson has the same ID and often the same title, so only its content tells a question from another.
 * It is new if its text and its right answer both differ.
 */
function findInLesson(
  own: AskedQuestion,
  earlier: readonly EarlierQuestion[],
  state: ClassroomState,
): number | undefined {
  const candidates = [...groupBy(earlier, ({ first }) => first)].filter(([, attempts]) =>
    attempts.every(({ asked }) => asked.role?.act !== own.role?.act),
  );
  if (candidates.length === 0) return undefined;
  const content = contentOf(own, state);
  const shares = (other: AskedQuestion, field: keyof Content): boolean =>
    contentOf(other, state)[field].some((one) => content[field].includes(one));
  const isUnchanged = (other: AskedQuestion): boolean => shares(other, 'texts') && shares(other, 'answers');
  const hasOtherAnswer = (other: AskedQuestion): boolean =>
    shares(other, 'texts') && !isStillInLesson(other, lessonOf(own, state), state);
  const isReworded = (other: AskedQuestion): boolean => shares(other, 'answers');
  for (const isMatch of [isUnchanged, hasOtherAnswer, isReworded]) {
    const match = candidates.findLast(([, attempts]) => attempts.some(({ asked }) => isMatch(asked)));
    if (match !== undefined) return match[0];
  }
  return undefined;
}

/** Several exercises can have one caption, so one that was inserted must not take the marks of its neighbour. */
function isStillInLesson(earlier: AskedQuestion, lesson: Lesson | undefined, state: ClassroomState): boolean {
  if (earlier.exercise === undefined || lesson === undefined) return false;
  const { answers } = contentOf(earlier, state);
  return planOf(sourceOf(lesson)).slides.some(({ spec }) => answers.includes(canonical(spec)));
}

function lessonOf({ role }: AskedQuestion, { acts, lesson }: ClassroomState): Lesson | undefined {
  const act = role?.act ?? 0;
  return (act === acts.length ? lesson : acts[act - 1]?.lesson?.position)?.lesson;
}

function contentOf(asked: AskedQuestion, state: ClassroomState): Content {
  const lesson = lessonOf(asked, state);
  const prediction = asked.replaced === undefined ? [] : [votedQuestion(asked)];
  const sourceText = (lesson && sourceQuestionOf(lesson, asked)) ?? asked.question.text;
  return {
    texts: [sourceText, ...prediction.map(({ question }) => question.text)].map(firstWordingKey),
    answers: [asked, ...prediction].flatMap((one) => rightAnswerOf(one, lesson) ?? []),
  };
}

/** Null if it is unknown. Without its stored lesson, a question's choices are taken to be untranslated. */
function rightAnswerOf(asked: AskedQuestion, lesson: Lesson | undefined): string | null {
  const { question, role, exercise, fork, ref } = asked;
  if (question.goal !== undefined) return canonical(question.goal);
  // A vote without marks is known by its place in the lesson.
  if (role?.kind === 'ballot') return ref.split('-').at(-1) ?? null;
  if (fork !== undefined) return String(fork.slide);
  // An exercise words its own choices, so its task stands for them.
  const task = exercise && lesson && planOf(sourceOf(lesson)).slides[exercise.slide]?.spec;
  if (task !== undefined) return canonical(task);
  const right = allGrades(asked).find((grade) => grade.right !== null)?.right ?? question.expected;
  if (right === undefined) return null;
  if (question.choices === undefined) return String(right);
  const words = lesson?.source?.words;
  const sourceChoices = role?.kind === 'apply' ? words?.apply?.choices : words?.choices;
  return sourceChoices?.[right] ?? question.choices[right]?.text ?? null;
}
