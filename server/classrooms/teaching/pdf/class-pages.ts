import { pageIn, pageKey, type PdfFile, type PdfPage } from '#shared/plans/pdf-pages.ts';
import { slideAt } from '#shared/plans/slide-steps.ts';
import { isOwnQuestion } from '#shared/teaching/questions/question-events.ts';
import type { ShownPage } from '#shared/wire/slide-pages.ts';
import type { Clock } from '#server/base/clock.ts';
import { TokenBucket } from '#server/base/token-bucket.ts';
import { comingPagesOf, openPdfOf } from '../../state/plan/slide-pages.ts';
import { findQuestionEntry } from '../../state/sequence/present.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';
import { nearbyPagesOf } from './nearby-pages.ts';
import type { DrawnPage, PageMemory } from './page-memory.ts';

/** As fast as a console can draw, while its teacher leafs through the slides. */
const UPLOADS = { perSecond: 10, burst: 30 };

type Stored = Pick<StoredClassroom, 'id' | 'plan' | 'questions' | 'sequence'>;

/** The few pages of the teacher's PDF that one class has in memory. It alone decides which of them anybody may get. */
export class ClassPages {
  readonly #stored: Stored;
  readonly #memory: PageMemory;
  readonly #clock: Clock;
  readonly #uploads: TokenBucket;
  /** The keys under which this class may have pages in the memory. */
  #keys: readonly string[] = [];

  constructor(stored: Stored, memory: PageMemory, clock: Clock) {
    this.#stored = stored;
    this.#memory = memory;
    this.#clock = clock;
    this.#uploads = new TokenBucket(UPLOADS.perSecond, UPLOADS.burst, clock.now());
  }

  /** The page on the wall, by itself or beside a question. */
  get shown(): ShownPage | null {
    const { lookingAt } = this.#stored.sequence;
    if (lookingAt === null) return this.present;
    const { entry, step } = lookingAt;
    const pdf = 'pdf' in entry ? entry.pdf : undefined;
    return pdf === undefined ? null : this.#shownPage(pdf, pdf.first + step);
  }

  /** The page that the wall shows unless the teacher looks back. */
  get present(): ShownPage | null {
    const { plan, questions, sequence } = this.#stored;
    const { shown } = questions;
    if (shown !== null && isOwnQuestion(shown.asked)) {
      const kept = findQuestionEntry(sequence.entries, shown.index + 1)?.pdf;
      return kept === undefined ? null : this.#shownPage(kept, kept.first);
    }
    const open = plan.current && openPdfOf(plan.current);
    return open && this.#shownPage(open.pdf, open.page);
  }

  /** The most urgent comes first. */
  get wanted(): ShownPage[] {
    const { plan, sequence } = this.#stored;
    const coming = plan.current === null ? [] : comingPagesOf(plan.current);
    const near = nearbyPagesOf(sequence);
    const expected = sequence.lookingAt === null ? [...coming, ...near] : [...near, ...coming];
    const pages = [this.shown, ...expected, this.present].flatMap((page) => page ?? []);
    const byKey = new Map(pages.map((page) => [pageKey(page), page]));
    return [...byKey.values()].map(({ hash, number, half }) =>
      this.#withReadiness({ hash, number, ...(half && { half }) }),
    );
  }

  /** Null for any page but those that the class sees. The plan decides which half that is. */
  readShown({ hash, number }: Omit<PdfPage, 'half'>): DrawnPage | null {
    const shown = this.#visible.find((page) => page.hash === hash && page.number === number);
    return shown ? (this.#memory.get(this.#keyOf(shown)) ?? null) : null;
  }

  /** Counts a request to send a page, and returns whether it is within the rate limit. */
  allowsUpload(): boolean {
    return this.#uploads.take(this.#clock.now());
  }

  /** Drops the pages that the class has moved away from, which may include this one. False if the server has no room. */
  keep(page: PdfPage, drawn: DrawnPage): boolean {
    this.#keepOnly(this.#wantedKeys);
    const key = this.#keyOf(page);
    return !this.#keys.includes(key) || this.#memory.set(key, drawn, () => this.#isShown(page));
  }

  /** Frees the pages that the class has moved away from. Call it whenever the class has changed. */
  dropUnwanted(): void {
    if (this.#keys.length > 0) this.#keepOnly(this.#wantedKeys);
  }

  clear(): void {
    this.#keepOnly([]);
  }

  /** While the teacher looks back, phones keep the page beside an open question. */
  get #visible(): ShownPage[] {
    const isVoteOpen = this.#stored.questions.shown?.asked.is === 'open';
    return [this.shown, isVoteOpen ? this.present : null].filter((page) => page !== null);
  }

  get #wantedKeys(): string[] {
    return this.wanted.map((page) => this.#keyOf(page));
  }

  #keepOnly(keys: readonly string[]): void {
    for (const key of this.#keys) if (!keys.includes(key)) this.#memory.delete(key);
    this.#keys = keys;
  }

  #isShown(page: PdfPage): boolean {
    return this.#visible.some((shown) => pageKey(shown) === pageKey(page));
  }

  #shownPage(pdf: PdfFile, number: number): ShownPage {
    const shown = this.#withReadiness(pageIn(pdf, number));
    return pdf.steps === undefined ? shown : { ...shown, slide: slideAt(pdf, number).number };
  }

  #withReadiness(page: PdfPage): ShownPage {
    return { ...page, isReady: this.#memory.get(this.#keyOf(page)) !== undefined };
  }

  #keyOf(page: PdfPage): string {
    return `${this.#stored.id}/${pageKey(page)}`;
  }
}
