import { untrack } from 'svelte';
import type { PdfFile, PdfPages } from '#shared/plans/pdf-pages.ts';
import { openingPageOf, pdfFilesOf, pdfOf } from '#shared/plans/slides.ts';
import type { Entry } from '#shared/sequence/entries.ts';
import { noteClassPdfs } from '#client/src/features/own-classes/pdf-use.ts';
import { hasPdf } from '#client/src/features/pdf/stored-pdfs.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { isSolo } from '#client/src/ui/site.ts';
import { ControlStatuses } from '../control-statuses.svelte.ts';
import type { Cues } from '../cues.svelte.ts';
import type { Presses } from '../presses.svelte.ts';
import type { ConsolePlan } from './class-plan.svelte.ts';
import { PageSupplier } from './page-supplier.svelte.ts';

const CONTROL = 'page';
/** A press this soon after a page was turned belongs to leafing through the slides. */
const LEAFING_MS = 500;

/** `page`: where the class is, including a turn that is still on its way. `opening`: the page at which the row started. */
type OpenPdf = {
  readonly item: string;
  readonly pdf: PdfPages;
  readonly page: number;
  readonly opening: number;
};

type Classroom = {
  readonly code: string;
  readonly plan: ConsolePlan;
  readonly presses: Presses;
  readonly cues: Cues;
  readonly sequence: { readonly entries: readonly Entry[] };
};

/** The teacher's PDF on the wall: turns its pages, and supplies them if this browser has the file. */
export class ClassSlides extends ControlStatuses {
  readonly supplier: PageSupplier;
  readonly #classroom: Classroom;
  readonly #connection: Pick<Connection, 'request'>;
  #requestedPage = $state(0);
  #turnedAt = -Infinity;

  /** Null unless slides with a PDF are on the wall, or beneath a question. */
  readonly open: OpenPdf | null = $derived.by(() => {
    const { rows } = this.#classroom.plan.standing;
    const row = rows.find(({ page }) => page !== undefined);
    const { item, lastShownPage: page } = row ?? {};
    const pdf = pdfOf(item);
    if (item === undefined || page === undefined || pdf === null) return null;
    return {
      item: item.id,
      pdf,
      page: this.isPending(CONTROL) ? this.#requestedPage : page,
      opening: openingPageOf(pdf, row),
    };
  });

  /** Whether the large button turns a page. If no console has ever had the file, it leads on instead. */
  readonly hasNextPage: boolean = $derived.by(() => {
    if (this.open === null) return false;
    const { pdf, page, opening } = this.open;
    return page < pdf.last && (page !== opening || this.#isSupplied(pdf.hash));
  });

  constructor(
    classroom: Classroom,
    connection: Pick<Connection, 'request' | 'onStatus'>,
    secret: () => string,
  ) {
    super(connection, classroom.presses);
    this.#classroom = classroom;
    this.#connection = connection;
    this.supplier = new PageSupplier(classroom.code, secret);
  }

  get warning(): string | null {
    return this.refusal(CONTROL);
  }

  get isLeafing(): boolean {
    return performance.now() - this.#turnedAt < LEAFING_MS;
  }

  /** How many pages the teacher has turned that the server has yet to confirm. */
  get pendingTurns(): number {
    const row = this.#classroom.plan.onWall.find(({ page }) => page !== undefined);
    return this.open === null ? 0 : this.open.page - (row?.lastShownPage ?? this.open.page);
  }

  /** The files that the class still needs, and that no console is known to have. Reactive. */
  get missingFiles(): PdfFile[] {
    const { rows } = this.#classroom.plan.standing;
    const needed = rows.flatMap(({ item, state, isOnWall }) => (state === 'to-come' || isOnWall ? item : []));
    return pdfFilesOf(needed).filter(({ hash }) => !this.#isSupplied(hash));
  }

  /** Each press counts, although the one before it has not been answered. */
  turnForward(): void {
    if (this.open === null || this.open.page >= this.open.pdf.last) return;
    this.noteLeafing();
    void this.turnTo(this.open.page + 1);
  }

  /** The pages in between do not count as shown. Resolves to whether the page was turned. */
  async turnTo(page: number): Promise<boolean> {
    if (this.open === null) return false;
    const { item } = this.open;
    this.#requestedPage = page;
    return this.track(CONTROL, () => this.#connection.request('turn-page', { item, page }));
  }

  noteLeafing(): void {
    this.#turnedAt = performance.now();
  }

  /**
   * Call it before leading on. Slides that no console has are taught by their title, or the large button would offer
   * them again. Resolves to false if that fails.
   */
  async finishWithoutFile(): Promise<boolean> {
    if (this.open === null || this.#isSupplied(this.open.pdf.hash) || this.open.page !== this.open.opening)
      return true;
    return this.#classroom.cues.planRow('finish-by-title', this.open.item);
  }

  /** Call it in an effect. Returns the function that stops it. */
  supplyPages(): () => void {
    const { code, plan, sequence } = this.#classroom;
    const { teachingPlan, wantedPages = [] } = plan.standing;
    const own = wantedPages.filter(({ hash }) => hasPdf(hash));
    const seen = sequence.entries.flatMap((entry) => (entry.kind === 'pages' ? entry.pdf : []));
    untrack(() => {
      if (teachingPlan !== null && !isSolo) noteClassPdfs(code, [...pdfFilesOf(teachingPlan.items), ...seen]);
      this.supplier.supply(own);
    });
    return () => this.supplier.stop();
  }

  /** The server's most urgent page of a file is ready only if some console has sent it. */
  #isSupplied(hash: string): boolean {
    const { wantedPages = [] } = this.#classroom.plan.standing;
    return hasPdf(hash) || wantedPages.find((page) => page.hash === hash)?.isReady === true;
  }
}
