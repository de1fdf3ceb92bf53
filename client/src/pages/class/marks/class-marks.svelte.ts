import { clone } from '#shared/base/json.ts';
import type { GradebookScope } from '#shared/wire/gradebook.ts';
import type { MarkingPatch, MarksTable } from '#shared/wire/marks.ts';
import { problemOf } from '#client/src/features/sign-in/problem.ts';
import { correctMarks, fetchMarks, type MarksRequest } from '#client/src/net/marks.ts';
import type { OwnRoom } from '#client/src/net/recordings.ts';

/** The table that the page shows. Requests are sent one after another, so that corrections arrive in their order. */
export class ClassMarks {
  /** Null until the chosen scope's table has come, so that nothing can be saved from an earlier choice. */
  table = $state.raw<MarksTable | null>(null);
  /** The parts of the whole class, whatever the scope. */
  parts = $state.raw<MarksTable['parts']>([]);
  loadProblem = $state<string | null>(null);
  /** Whether the last correction was stored, or else why not. */
  isSaved = $state(false);
  refusal = $state<string | null>(null);
  request: MarksRequest;
  #pending = $state(0);
  #queue = Promise.resolve();
  #latest: MarksTable | null = null;
  readonly #oncorrected: () => void;

  constructor({ code, secret }: OwnRoom, oncorrected: () => void) {
    this.#oncorrected = oncorrected;
    this.request = { code, secret, scope: {} };
  }

  get isBusy(): boolean {
    return this.#pending > 0;
  }

  get isWholeClass(): boolean {
    return isWhole(this.request.scope);
  }

  choose(scope: GradebookScope): Promise<void> {
    this.request = { ...this.request, scope };
    this.table = this.#latest = null;
    return this.load();
  }

  load(): Promise<void> {
    this.loadProblem = null;
    return this.#send(fetchMarks, (problem) => (this.loadProblem = problem));
  }

  async correct(patch: MarkingPatch): Promise<void> {
    this.forgetOutcome();
    await this.#send(
      (request) => correctMarks(request, patch),
      (problem) => (this.refusal = problem),
    );
    this.isSaved = this.refusal === null;
    if (this.isSaved) this.#oncorrected();
  }

  forgetOutcome(): void {
    this.isSaved = false;
    this.refusal = null;
  }

  #send(
    fetchTable: (request: MarksRequest) => Promise<MarksTable>,
    fail: (problem: string) => void,
  ): Promise<void> {
    const { request } = this;
    this.#pending++;
    this.#queue = this.#queue.then(async () => {
      try {
        const table = await fetchTable(request);
        if (request === this.request) this.#latest = table;
        if (isWhole(request.scope)) this.parts = table.parts;
      } catch (error) {
        fail(problemOf(error));
      }
      // An earlier reply would take back the ticks that are still on their way. The copy resets those that were refused.
      if (--this.#pending === 0) this.table = clone(this.#latest);
    });
    return this.#queue;
  }
}

function isWhole(scope: GradebookScope): boolean {
  return Object.values(scope).every((limit) => limit === undefined);
}
