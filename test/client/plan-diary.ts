/* A test's own record of a class's plan. It follows the rules in the manual, and imports nothing from the product. */

const STEPS = ['quorum-loss', 'split-brain', 'merge', 'compare'];

export type Entry = { item; state: 'to-come' | 'running' | 'done' | 'left-out' };

export const isAsked = ({ kind }) => kind === 'question' || kind === 'case';
export const isComparison = ({ steps }) => steps?.[0] === 'compare';
export const isPainting = (item) => item.part === 'live-class' && !isComparison(item);
export const beginsAct = (item) => (item.kind === 'round' && !isComparison(item)) || item.kind === 'lesson';

export class Diary {
  entries: Entry[];
  /** What is on the wall. `act` has no state of its own if it is outside the plan, and is null in the opening lobby. */
  act: Entry | null = null;
  slides: Entry | null = null;
  question: Entry | null = null;

  constructor(items) {
    const rows = items.flatMap((item) =>
      item.part === 'live-class' ? (item.steps ?? STEPS).map((step) => ({ ...item, steps: [step] })) : item,
    );
    this.entries = rows.map((item) => ({ item, state: 'to-come' }));
    if (beginsAct(rows[0])) this.start(this.entries[0]);
  }

  get toCome(): Entry[] {
    return this.entries.filter(({ state }) => state === 'to-come');
  }

  get top(): Entry | null {
    return this.question ?? this.slides ?? this.act;
  }

  /** The comparison needs a round of the live class, or itself, on the wall. */
  canStart({ item }: Entry): boolean {
    return !isComparison(item) || this.act?.item.part === 'live-class';
  }

  /** Whatever it replaces goes back to “to come” if nothing has happened in it. */
  start(entry: Entry, isNext = entry === this.toCome[0]): void {
    const { item } = entry;
    this.dismissQuestion();
    if (!isAsked(item) || isNext) this.endSlides('done');
    if (isAsked(item)) this.question = entry;
    else if (item.kind === 'pause') this.slides = entry;
    else {
      if (this.act?.state === 'running') this.act.state = 'to-come';
      this.act = entry;
    }
    entry.state = 'running';
  }

  repeat({ item }: Entry): Entry {
    const copy: Entry = { item, state: 'to-come' };
    const next = this.entries.indexOf(this.toCome[0]);
    this.entries.splice(next < 0 ? this.entries.length : next, 0, copy);
    this.start(copy, false);
    return copy;
  }

  /** Slides have no end of their own. */
  reachEnd(): void {
    if (this.top !== null && this.top !== this.slides) this.top.state = 'done';
  }

  dismissQuestion(): void {
    if (this.question?.state === 'running') this.question.state = 'to-come';
    this.question = null;
  }

  endSlides(state: Entry['state']): void {
    if (this.slides !== null) this.slides.state = state;
    this.slides = null;
  }

  finishForToday(): void {
    this.dismissQuestion();
    this.endSlides('done');
  }
}
