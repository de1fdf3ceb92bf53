/* What the teacher showed and asked between rounds and lessons. */
import type { QuestionChapter, SlidesChapter } from '#shared/story/model.ts';
import { t } from './messages.ts';
import { plain, type Question, type Section } from './step.ts';

/** Slides are one line, with their title and numbers. */
export function slidesSection(chapter: SlidesChapter): Section {
  const { slides } = chapter;
  const numbers =
    slides === null ? '' : t(slides.first === slides.last ? 'title.slide' : 'title.slideRange', slides);
  const title = [chapter.title, numbers].filter((text) => text !== '').join(' · ') || t('title.slides');
  const notes = [plain(t('slides.missing'))];
  return {
    id: chapter.id,
    chapter,
    title,
    own: null,
    questions: [],
    outcome: [],
    steps: [{ key: 'slides', entrance: 'step', heading: chapter.title || title, notes }],
  };
}

/** Null if the class never saw its votes, and the reader has no answer or mark in it. */
export function questionSection(chapter: QuestionChapter, questions: readonly Question[]): Section | null {
  const [question] = questions;
  if (question === undefined) return null;
  const { slide, keptPicture } = chapter;
  const missing = slide === null ? t('picture.missing') : t('slide.missing', { slide });
  const notes = keptPicture ? [plain(missing)] : [];
  const title =
    slide === null
      ? t(question.practice === undefined ? 'title.question' : 'title.case')
      : t('title.slideQuestion', { slide });
  return {
    id: chapter.id,
    chapter,
    title,
    own: null,
    questions,
    outcome: notes,
    steps: [{ key: 'question', entrance: 'answer', heading: t('lesson.answers'), notes, questions }],
  };
}
