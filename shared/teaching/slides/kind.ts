import type { Table } from '#shared/base/table.ts';
import type { ClusterGrade, ClusterMoment } from '../questions/asked-question.ts';
import type { GivenLesson } from '../planning/forks.ts';
import type { PlannedSlide } from '../planning/lesson-plan.ts';
import type { Lesson } from '../lesson.ts';
import type { QuestionEvent } from '../questions/question-events.ts';
import type { Excerpt, SlideOf, SlideSpec, SlideWords } from '../slide-spec.ts';
import type { SlideContent } from '../slide.ts';
import type { SlideBuilder } from './builder.ts';
import type { PrintedSlide, PrintSource } from './printed-content.ts';

/** Where a slide stands in a lesson file. */
export type SlidePlace = {
  readonly lesson: Lesson;
  /** Its path, for errors: `slides[3]`. */
  readonly place: string;
  readonly words: SlideWords;
  readonly before: readonly SlideSpec[];
  readonly after: readonly SlideSpec[];
};

export type Graded = { readonly grades: Table<ClusterGrade>; readonly changed: readonly string[] };

/** A class at the moment when it first reaches the slide at `index`. */
export type SlideEntry = GivenLesson & {
  readonly index: number;
  readonly clusters: Readonly<Table<ClusterMoment>>;
  /** The prediction's grades. Needed at the slide that grades it. */
  readonly graded: Graded | null;
  /** By slide: what the rehearsal has prepared for an exercise. Needed at its reveal. */
  readonly prepared?: readonly unknown[];
};

/** The author's text on a slide, and the most words that it should have. */
export type SlideText = { readonly texts: readonly (string | undefined)[]; readonly max: number };

/** A part of the editor's form, besides the caption and the teacher's notes. It refers to the object that it edits. */
export type SlideField =
  | { readonly field: 'given' }
  | { readonly field: 'end'; readonly of: { until: number } }
  | { readonly field: 'excerpt'; readonly of: Excerpt }
  | { readonly field: 'options'; readonly ids: readonly string[] }
  | { readonly field: 'outcome'; readonly of: Pick<SlideOf<'recap'>, 'when'> }
  | { readonly field: 'split-result' };

/** The kinds of slide that the editor can add to a lesson. */
export type CreatableKind = 'scene' | 'term' | 'compare';

/** Where the editor splits a slide. */
export type SplitPlace = Pick<SlidePlace, 'lesson' | 'before'> & {
  /** Creates a slide with an unused ID and a placeholder caption. */
  readonly create: (kind: CreatableKind, shows: Excerpt) => SlideSpec;
};

/** The rules of one kind of slide. Its fields in a lesson file are in `slide-spec.ts`. All functions are pure. */
export type SlideKind<Spec> = {
  /** The class can discuss it and vote a second time. */
  readonly allowsSecondVote?: true;
  /** It looks back at a round of decisions by hand. */
  readonly reviewsRound?: true;
  /** What the teacher's Next button announces. */
  announces(spec: Spec): SlideContent['kind'];
  /** Throws LessonError. */
  check?(spec: Spec, at: SlidePlace): void;
  /** The runs that it shows. Default: the class's own. */
  runs?(spec: Spec): readonly string[];
  /** Default: a slide without a picture. */
  plan?(spec: Spec, builder: SlideBuilder): PlannedSlide;
  /** The script time of its picture of a run that ends at `end`, or null. Default: as planned. */
  pictureTime?(spec: Spec, run: string, end: number): number | null;
  /** The questions that it asks, closes or grades. Default: it closes the prediction. */
  onEnter?(entry: SlideEntry): QuestionEvent[];
  /** Whether phones hold back the student's latest result. */
  keepsPhonesWaiting?(spec: Spec): boolean;
  /** The explanation for students if the slide has none. */
  defaultExplanation?(lesson: Lesson): string | undefined;
  /** The teacher's note if the slide has none. */
  defaultNote?(lesson: Lesson): string | undefined;
  /** Questions that students may ask, if the slide lists none. */
  defaultFaq?(lesson: Lesson): SlideWords['faq'];
  /** The lesson may be a draft that is not valid yet. */
  text(words: SlideWords, spec: Spec, lesson: Lesson): SlideText;
  /** The slide without a class; null if it has nothing to show then. */
  print(spec: Spec, source: PrintSource): PrintedSlide | null;
  /** Whether a handout without answers leaves it out. Default: if it follows a printed question. */
  givesAnswer?(spec: Spec, isAfterPrediction: boolean): boolean;
  fields?(spec: Spec): SlideField[];
  /** A new slide that shows this part of a run. */
  create?(id: string, shows: Excerpt, lesson: Lesson): Spec;
  /** The slides that replace it when the author splits it. */
  split?(spec: Spec, at: SplitPlace): SlideSpec[];
  /** What is left of it once a run is removed from the lesson; null if nothing is. Default: all of it. */
  withoutRun?(spec: Spec, run: string): Spec | null;
};

export type CreatableSlideKind<Spec> = SlideKind<Spec> & Required<Pick<SlideKind<Spec>, 'create'>>;
