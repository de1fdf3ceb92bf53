/* A test's own record of what a wall has shown. It reads only what the wall is sent, and knows nothing of the class's sequence. */
import type { PlannedClass } from './planned-class.ts';

/** A name for the slide, question, round or lesson on the wall, in the present or shown again. */
export function nameOnWall({ taught: { wall } }: PlannedClass): string {
  const { summary } = wall.present.classroom;
  const { poll, shownCase, slide, setup, phase, roundMode } = wall.classroom;
  const { content, entry } = wall.earlier ?? {};
  if (wall.isSavedNoticeShown) return 'ending';
  if (content?.kind === 'result') return namesInChapter(content.chapter)[0];
  const isEarlierSlide = content?.kind === 'title';
  if (content?.kind !== 'running' && !isEarlierSlide) {
    if (shownCase !== null) return `question ${shownCase.number}`;
    if (poll?.text.startsWith('Question ')) return `question ${poll.number}`;
  }
  if (summary.shownPage !== undefined) return `page ${summary.shownPage.number} of ${summary.shownPage.hash}`;
  if (isEarlierSlide) return `title ${entry['title'] ?? entry.kind}`;
  if (summary.interlude?.kind === 'slides' && content === undefined)
    return `title ${summary.interlude.title}`;
  if (summary.interlude?.kind === 'lobby') return 'lobby';
  return slide?.lesson.id ?? (roundMode === 'canvas' && phase === 'compare' ? 'comparison' : setup);
}

/** The names of what a chapter of the story tells. */
export function namesInChapter({ kind, lesson, setup, number, slides }): string[] {
  if (kind === 'question') return [`question ${number}`];
  if (kind !== 'slides') return [kind === 'comparison' ? kind : (lesson ?? setup)];
  return Array.from({ length: slides.last - slides.first + 1 }, (_, index) => `page ${slides.first + index}`);
}

export class WallDiary {
  /** The names in the order in which the wall first showed them. */
  readonly today: string[] = [];
  readonly #planned: PlannedClass;

  constructor(planned: PlannedClass) {
    this.#planned = planned;
  }

  /** Call it after every step forward. A lesson has begun once it has left its title slide. */
  note(): void {
    const name = nameOnWall(this.#planned);
    const { slide } = this.#planned.taught.wall.classroom;
    const isTitleSlide = name === slide?.lesson.id && slide.index === 0;
    if (!['lobby', 'ending'].includes(name) && !isTitleSlide && !this.today.includes(name))
      this.today.push(name);
  }

  /** What the wall showed before the part that it has now, the latest first. */
  before(name: string): string[] {
    const index = this.today.indexOf(name);
    return (index < 0 ? this.today : this.today.slice(0, index)).toReversed();
  }
}
