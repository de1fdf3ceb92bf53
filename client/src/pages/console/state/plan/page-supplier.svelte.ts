import { pageKey, type PdfPage } from '#shared/plans/pdf-pages.ts';
import type { ShownPage } from '#shared/wire/slide-pages.ts';
import type { DrawnPage } from '#client/src/features/pdf/draw-page.ts';
import { HttpError } from '#client/src/net/reply.ts';
import { sendPage } from '#client/src/net/slide-pages.ts';

/** A page that could not be drawn or sent waits this long for its next attempt. */
const RETRY_MS = 2000;
/** The wall often runs on the same computer, and must show a new page before the following ones are drawn. */
const ADVANCE_DELAY_MS = 300;
/** A lecture's pages stay drawn, so that a jump back need not wait. Each has less than a megabyte, and most a tenth of that. */
const EARLIER_PAGES_MAX = 80;

/** Draws the pages that the class sees or may see next, and sends those that the server lacks, one at a time. */
export class PageSupplier {
  /** By `pageKey`, the oldest first. */
  #drawn: Readonly<Record<string, DrawnPage | 'failed'>> = $state.raw({});
  #wanted: readonly ShownPage[] = $state.raw([]);
  /** The keys of the pages that have been sent since the server last said what it has. */
  #sent: readonly string[] = [];
  /** The keys of the pages whose last attempt has failed. */
  #waiting: readonly string[] = [];
  #isWorking = false;
  /** Set while only the most urgent page is worked on. */
  #advanceTimer: ReturnType<typeof setTimeout> | undefined;
  #urgentKey: string | undefined;
  readonly #code: string;
  readonly #secret: () => string;

  constructor(code: string, secret: () => string) {
    this.#code = code;
    this.#secret = secret;
  }

  /** A data URL. Null until the page has been drawn. Reactive. */
  imageOf(page: PdfPage): string | null {
    const drawn = this.#drawn[pageKey(page)];
    return typeof drawn === 'object' ? drawn.image : null;
  }

  /** Reactive. */
  cannotDraw(page: PdfPage): boolean {
    return this.#drawn[pageKey(page)] === 'failed';
  }

  /** Whether the most urgent page has yet to be drawn. Reactive. */
  get isDrawingForWall(): boolean {
    const [urgent] = this.#wanted;
    return urgent !== undefined && !urgent.isReady && this.#drawn[pageKey(urgent)] === undefined;
  }

  /** `wanted`: the pages whose PDF this browser has, the most urgent first. */
  supply(wanted: readonly ShownPage[]): void {
    const keys = wanted.map(pageKey);
    if (keys[0] !== this.#urgentKey) this.#delayAdvance();
    this.#urgentKey = keys[0];
    this.#wanted = wanted;
    this.#sent = [];
    const all = Object.entries(this.#drawn);
    const earlier = all.filter(([key, drawn]) => !keys.includes(key) && drawn !== 'failed');
    const current = all.filter(([key]) => keys.includes(key));
    this.#drawn = Object.fromEntries([...earlier.slice(-EARLIER_PAGES_MAX), ...current]);
    void this.#work();
  }

  stop(): void {
    this.#wanted = [];
  }

  #delayAdvance(): void {
    clearTimeout(this.#advanceTimer);
    this.#advanceTimer = setTimeout(() => {
      this.#advanceTimer = undefined;
      void this.#work();
    }, ADVANCE_DELAY_MS);
  }

  async #work(): Promise<void> {
    if (this.#isWorking) return;
    this.#isWorking = true;
    for (let page = this.#nextPage(); page !== undefined; page = this.#nextPage()) await this.#attempt(page);
    this.#isWorking = false;
  }

  /** A page that the server has is drawn all the same, for the console's preview and in case the server restarts. */
  #nextPage(): ShownPage | undefined {
    const due = this.#advanceTimer === undefined ? this.#wanted : this.#wanted.slice(0, 1);
    return due.find((page) => {
      const key = pageKey(page);
      const isDone = this.imageOf(page) !== null && (page.isReady || this.#sent.includes(key));
      return !isDone && !this.#waiting.includes(key);
    });
  }

  /** It takes one step, because another page may have become more urgent meanwhile. */
  async #attempt(page: ShownPage): Promise<void> {
    const key = pageKey(page);
    const drawn = this.#drawn[key];
    try {
      if (typeof drawn === 'object') {
        await sendPage(this.#code, this.#secret(), page, drawn);
        this.#sent = [...this.#sent, key];
      } else {
        const { drawPage } = await import('#client/src/features/pdf/draw-page.ts');
        const fresh = await drawPage(page);
        this.#drawn = { ...this.#drawn, [key]: fresh };
      }
    } catch (error) {
      if (!(error instanceof HttpError)) this.#drawn = { ...this.#drawn, [key]: 'failed' };
      this.#waiting = [...this.#waiting, key];
      setTimeout(() => {
        this.#waiting = this.#waiting.filter((other) => other !== key);
        void this.#work();
      }, RETRY_MS);
    }
  }
}
