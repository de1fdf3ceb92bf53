import { lookUp } from '#shared/base/table.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { optionAt } from '#shared/teaching/questions/answers.ts';
import { applyQuestionOf, predictionOf } from '#shared/teaching/questions/lesson-questions.ts';
import { barsOf } from '#shared/teaching/questions/number-bars.ts';
import { describeQuestion } from '#shared/teaching/questions/question-results.ts';
import type { Question } from '#shared/teaching/questions/question.ts';
import type { SlideWords } from '#shared/teaching/slide-spec.ts';
import { plainHeadline } from '#shared/teaching/slide-text.ts';
import type { ExerciseView, Slide, SlideContent, SlideQuestion, Term } from '#shared/teaching/slide.ts';
import type { PrintedContent } from '#shared/teaching/slides/printed-content.ts';
import { isByHand } from '#shared/teaching/planning/scripts.ts';
import type { DryRunResult, PlayedSlide } from '#client/src/features/lesson-picker/dry-run.ts';
import type { ContentOf } from '#client/src/features/slides/content.ts';
import { wordsOf, type DraftSlide } from './outline.ts';

/** The draft's present words, and the run that bots last played. So a keystroke shows without a simulation. */
type Source = {
  readonly lesson: Lesson;
  readonly result: DryRunResult;
  readonly slide: DraftSlide;
  readonly played: PlayedSlide;
  readonly words: SlideWords;
  readonly printed: PrintedContent | undefined;
  readonly term: Term | null;
};

/** A slide as the wall shows it before anybody has voted. Null if it shows what a class did, or was not played yet. */
export function wallSlide(
  lesson: Lesson,
  result: DryRunResult,
  slides: readonly DraftSlide[],
  slide: DraftSlide,
): Slide | null {
  const { id, number, played = newClosingSlide(result, slide) } = slide;
  if (played === undefined) return null;
  const printed = result.deck.slides.find((one) => one.id === id)?.content;
  const isTermLater = slides.findIndex(({ spec }) => spec.kind === 'term') > number;
  const term = isTermLater ? null : (lesson.words.term ?? null);
  const content = contentOf({ lesson, result, slide, played, printed, term, words: wordsOf(lesson, slide) });
  if (content === null) return null;
  const exercise: ExerciseView | undefined =
    printed !== undefined && 'exercise' in printed ? printed.exercise : undefined;
  return {
    lesson: { id: lesson.id, title: lesson.words.title, minutes: lesson.minutes },
    index: number,
    count: slides.length,
    section: played.section,
    isReview: false,
    hasPoll: false,
    repeats: 0,
    ...(exercise !== undefined && { exercise }),
    content,
  };
}

/** Bots cannot play a closing question until all its texts are written. A new one has no picture, so it needs no run. */
function newClosingSlide({ slides: [lobby] }: DryRunResult, { spec }: DraftSlide): PlayedSlide | undefined {
  const isClosing = spec.kind === 'apply' || spec.kind === 'apply-result';
  if (lobby === undefined || !isClosing || 'id' in spec) return undefined;
  return { ...lobby, spec, kind: spec.kind, section: 'apply', scene: null };
}

function contentOf(source: Source): SlideContent | null {
  const { lesson, result, slide, printed, words } = source;
  const { spec } = slide;
  const closing = applyQuestionOf(lesson);
  switch (spec.kind) {
    case 'scene':
      return spec.hidden === true ? null : sceneContent(source);
    case 'recap':
      return sceneContent(source);
    case 'plain':
      return plainContent(source);
    case 'reveal':
      return printed === undefined ? null : { ...sceneContent(source), run: null };
    case 'compare':
      return printed?.kind === 'compare' ? compareContent(source, printed) : null;
    case 'question':
      return questionContent(source, predictionOf(lesson));
    case 'apply':
      return closing && questionContent(source, closing);
    case 'fork':
      return questionContent(source, vote(words, spec.branches));
    case 'ballot':
      return questionContent(source, vote(words, spec.values));
    case 'exercise': {
      const fixed = printed?.kind === 'question' ? printed.question.choices : [];
      const options = 'options' in spec.task ? spec.task.options.map(({ id }) => id) : fixed;
      return questionContent(source, vote(words, options));
    }
    case 'result':
      return answerContent(
        source,
        predictionOf(lesson),
        result.answer,
        spec.votesOnly === true ? 'votes' : null,
      );
    case 'term':
      return answerContent(source, predictionOf(lesson), result.answer, 'term');
    case 'apply-result': {
      const right = closing?.choices?.[closing.expected ?? 0] === undefined ? null : (closing.expected ?? 0);
      return (
        closing && answerContent(source, closing, right, lesson.apply?.recap === undefined ? null : 'votes')
      );
    }
    case 'summary':
      return summaryContent(source);
    case 'lobby':
    case 'debrief':
    case 'seats':
    case 'moment':
    case 'plot':
      return null;
  }
}

/** An untrue outcome is shown too, so that the teacher sees it beside the picture that contradicts it. */
function sceneContent({ played, words }: Source): ContentOf<'scene'> {
  const { caption = '', outcome = null } = words;
  return { ...played.still, caption, outcome, hasOutcome: outcome !== null };
}

function plainContent(source: Source): SlideContent {
  const content = sceneContent(source);
  return content.textOnly === undefined
    ? content
    : { ...content, textOnly: { body: source.words.body ?? null } };
}

function compareContent({ words, term }: Source, played: ContentOf<'compare'>): SlideContent {
  const { caption = '', outcome = null } = words;
  return { ...played, caption, outcome, term: played.term && term };
}

function vote({ caption = '', options = {} }: SlideWords, ids: readonly string[]): Question {
  return { text: caption, choices: ids.map((id) => ({ text: lookUp(options, id) ?? id })) };
}

function withoutVotes(question: Question): SlideQuestion {
  const { text, kind, choices } = describeQuestion({ question, role: null });
  const { number } = question;
  const range = number === undefined ? null : { min: number.min, max: number.max, unit: number.unit ?? '' };
  return { text, kind, choices, range, isOpen: true, round: 1, answered: 0, students: 0 };
}

function questionContent({ played, words }: Source, question: Question): SlideContent {
  return {
    kind: 'question',
    question: withoutVotes(question),
    given: words.given ?? null,
    scene: played.scene,
    goal: null,
  };
}

function answerContent(
  source: Source,
  question: Question,
  right: number | null,
  beat: ContentOf<'result'>['beat'],
): SlideContent {
  const { lesson, result, played, words, term } = source;
  const isClosing = played.section === 'apply';
  const { number } = question;
  const charted = number && right !== null ? { ...question, bars: barsOf(number, [], [right]) } : question;
  const asked = { ...withoutVotes(charted), isOpen: false };
  const hasChoices = asked.choices.length > 0;
  const content: ContentOf<'result'> = {
    kind: 'result',
    beat,
    headline: (isClosing ? undefined : lesson.words.headline) ?? plainHeadline(question, right),
    ...(played.kind === 'result' && words.reason !== undefined && { reason: words.reason }),
    explanation: (beat === 'term' ? words.caption : question.explains) ?? '',
    term,
    question: asked,
    rightChoice: right !== null && hasChoices ? optionAt(charted, right) : null,
    votes: hasChoices ? [{ counts: asked.choices.map(() => 0), right: 0, voters: 0 }] : [],
    evidence: isClosing || question.goal !== undefined ? [] : result.evidence,
    scene: isByHand(lesson.script) ? null : played.scene,
    changed: 0,
    clusters: 1,
    goal:
      question.goal === undefined
        ? null
        : { text: question.text, reached: right === null ? 0 : 1, clusters: 1 },
  };
  if (!played.isExcerpt) return content;
  const { run, caption, outcome } = sceneContent(source);
  const picture = isClosing ? { run, caption, outcome } : { run, caption: null, outcome: null };
  return { ...content, beat: beat ?? 'votes', picture, scene: played.scene };
}

function summaryContent({ lesson, result, played, words, term }: Source): SlideContent {
  return {
    kind: 'summary',
    headline: lesson.words.headline ?? plainHeadline(predictionOf(lesson), result.answer),
    explanation: lesson.words.explains,
    term,
    takeaway: words.takeaway ?? null,
    scene: played.scene,
    run: played.still.run,
    prediction: [],
    apply: [],
  };
}
