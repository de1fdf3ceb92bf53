import type { Scene } from '#shared/scene/scene.ts';
import type { WallDisplay } from '#shared/teaching/exercises/kinds.ts';
import type { Deck, DeckSlide } from '#shared/teaching/rehearsal/deck.ts';
import type { TermId } from '#shared/teaching/terms/terms.ts';

export type Figure = { readonly scene: Scene } | { readonly exercise: WallDisplay };

/** What a lesson shows around one of its questions. */
export type QuestionSlides = {
  readonly given: string | null;
  readonly questionFigure: Figure | null;
  readonly answerFigure: Figure | null;
  /** Why the answer is right. */
  readonly paragraphs: readonly string[];
  readonly unmarkedTerms: readonly TermId[] | undefined;
};

/** Null if the lesson no longer asks the question in these words. */
export function questionSlidesOf({ slides }: Deck, text: string): QuestionSlides | null {
  const index = slides.findIndex(
    ({ content }) => content.kind === 'question' && content.question.text === text,
  );
  const question = slides[index];
  if (question?.content.kind !== 'question') return null;
  const answerKind = question.content.exercise === undefined ? 'answer' : 'reveal';
  const answer = slides.slice(index).find(({ content }) => content.kind === answerKind);
  return {
    given: question.content.given,
    questionFigure: figureOf(question),
    answerFigure: answer === undefined ? null : figureOf(answer),
    paragraphs: answer === undefined ? [] : reasonsIn(answer),
    unmarkedTerms: answer?.explanation?.unmarkedTerms,
  };
}

function figureOf({ content }: DeckSlide): Figure | null {
  if ('scene' in content && content.scene !== null) return { scene: content.scene };
  const display = 'exercise' in content ? (content.exercise?.display ?? null) : null;
  return display === null ? null : { exercise: display };
}

function reasonsIn({ content, explanation }: DeckSlide): string[] {
  if (content.kind === 'reveal') return [content.caption, ...(explanation?.paragraphs ?? [])];
  if (content.kind !== 'answer') return [];
  return content.reason === undefined ? [content.explanation] : [content.reason, content.explanation];
}
