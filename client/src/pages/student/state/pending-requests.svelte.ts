import type { OperationRecord, OperationRequest } from '#shared/sim/operation.ts';
import type { RequestResult, Connection } from '#client/src/net/connection.ts';
import { OperationSet } from './operation-set.svelte.ts';
import { storeRequests, readStoredRequests } from './stored-requests.ts';
import { newRequestId } from '#client/src/net/request-id.ts';
import { requestWithRetry } from '#client/src/net/send-with-retry.ts';
import { SyncState } from '#client/src/net/sync-state.svelte.ts';

/** A request that the node has not accepted yet, or that was refused. */
export type PendingRequest = {
  readonly ref: string;
  readonly request: OperationRequest;
  /** True once the classroom has taken it: it then waits for the node alone. */
  readonly recorded: boolean;
  /** Why it certainly will not happen; null while it is under way. */
  readonly refused: Exclude<Extract<RequestResult<'operate'>, { ok: false }>['code'], 'no-answer'> | null;
};

/** Nobody means the second of two presses that come so close. */
export const SLIP_MS = 500;

/** Something that was asked and has no outcome yet. */
type Open = {
  readonly request: OperationRequest;
  /** The id of the node's operation that it became; null until the classroom has said so. */
  operation: string | null;
  readonly end: (record: OperationRecord | null) => void;
  /** Called if its operation begins at or after this virtual time. */
  deadline?: { readonly at: number; readonly onMissed: () => void };
};

/**
 * The requests that this page has sent to its node. Each has a request ID: if the reply is lost with the connection,
 * the request is resent under the same ID and takes effect once. The classroom reports which operation an ID became, so
 * two students who send the same request each see their own outcome, however long the node takes.
 */
export class PendingRequests {
  /** The operations that these requests became. */
  readonly sent = new OperationSet('sent');
  #list = $state.raw<readonly PendingRequest[]>([]);
  readonly #connection: Connection;
  readonly #sync: SyncState;
  /** The IDs of requests that are being sent or retried. */
  readonly #sending = new Set<string>();
  readonly #open = new Map<string, Open>();
  /** The node that is asked, in one life of the server; null until the page has a seat. */
  #place: string | null = null;
  /** The latest press that was taken; real milliseconds. */
  #pressed = { text: '', at: -Infinity };
  #isStopped = false;

  constructor(connection: Connection) {
    this.#connection = connection;
    // `part` names the act and comes first.
    this.#sync = new SyncState(connection, 'part', 'class', 'frame');
  }

  get list(): readonly PendingRequest[] {
    return this.#list;
  }

  /** Sends a request. Resolves to its operation once that has an outcome, or to null if it never ran. */
  perform(request: OperationRequest): Promise<OperationRecord | null> {
    const ref = newRequestId();
    this.#list = [...this.#list, { ref, request, recorded: false, refused: null }];
    return new Promise((end) => {
      this.#open.set(ref, { request, operation: null, end });
      void this.#send(ref, request, false);
    });
  }

  /** Sends a button's request. A double tap, by accident or on a slow connection, buys and pays only once. */
  press(request: OperationRequest): void {
    const text = JSON.stringify(request);
    const at = performance.now();
    const isAgain = text === this.#pressed.text && at - this.#pressed.at < SLIP_MS;
    const isUnderWay = this.#list.some(
      (pending) => !pending.recorded && pending.refused === null && JSON.stringify(pending.request) === text,
    );
    if (isAgain || isUnderWay) return;
    this.#pressed = { text, at };
    void this.perform(request);
  }

  /**
   * Says which node is asked, in which life of the server. Another life may have lost with the power what an earlier one
   * had recorded, so everything is asked again; also what this page had asked before it was loaded anew.
   */
  sitAt(place: string): void {
    if (place === this.#place) return;
    if (this.#place === null)
      for (const { ref, request } of readStoredRequests(place)) this.#takeUp(ref, request);
    this.#place = place;
    for (const [ref, open] of this.#open) {
      open.operation = null;
      void this.#send(ref, open.request, true);
    }
  }

  #takeUp(ref: string, request: OperationRequest): void {
    this.#open.set(ref, { request, operation: null, end: () => undefined });
    this.#list = [...this.#list, { ref, request, recorded: true, refused: null }];
  }

  /** The classroom has recorded a request as this operation of the node. */
  becomes(ref: string, operation: string): void {
    const open = this.#open.get(ref);
    if (open === undefined) return;
    open.operation = operation;
    this.#mark(ref, { recorded: true });
    this.#keep();
  }

  /** Reports each request that is still on its way at the virtual time `now`, unless only its reply was delayed. */
  reportLate(now: number, report: (ref: string, request: OperationRequest) => void): void {
    for (const [ref, open] of this.#open)
      if (open.operation === null) open.deadline = { at: now, onMissed: () => report(ref, open.request) };
  }

  /** Finds what was asked among the operations that the node has taken. */
  follow(operations: readonly OperationRecord[]): void {
    for (const [ref, open] of this.#open) {
      const { operation, deadline } = open;
      const record = operation === null ? undefined : operations.findLast(({ id }) => id === operation);
      if (record === undefined) continue;
      if (deadline !== undefined && record.invoked >= deadline.at) deadline.onMissed();
      delete open.deadline;
      this.sent.add(record);
      this.#hide(ref);
      if (record.returned !== null) this.#end(ref, { ...record });
    }
  }

  dismiss(ref: string): void {
    this.#hide(ref);
    this.#end(ref, null);
  }

  /** Puts everything away: it was asked of another node. */
  clear(): void {
    for (const ref of [...this.#open.keys()]) this.#end(ref, null);
    this.#list = [];
  }

  /** Stops retrying, but leaves recorded requests in storage for the next page load. */
  stop(): void {
    this.#isStopped = true;
    this.#sync.stop();
  }

  /** Only a lost acknowledgement is retried. The student sees a refusal and decides whether to try again. */
  async #send(ref: string, request: OperationRequest, isResend: boolean): Promise<void> {
    if (this.#sending.has(ref)) return;
    this.#sending.add(ref);
    const isUnconfirmed = (): boolean => this.#open.get(ref)?.operation === null;
    const answer = await requestWithRetry(
      this.#connection,
      'operate',
      { ref, request },
      {
        sync: this.#sync,
        isResend,
        shouldGiveUp: ({ code }) => code !== 'no-answer' || this.#isStopped || !isUnconfirmed(),
      },
    );
    this.#sending.delete(ref);
    if (answer.ok) {
      // The operation's ID precedes the reply, unless the request is so old that the server has forgotten it.
      if (isUnconfirmed()) this.dismiss(ref);
      return;
    }
    if (answer.code === 'no-answer') return;
    this.#mark(ref, { refused: answer.code });
    this.#end(ref, null);
  }

  #mark(ref: string, change: Partial<PendingRequest>): void {
    this.#list = this.#list.map((pending) => (pending.ref === ref ? { ...pending, ...change } : pending));
  }

  #hide(ref: string): void {
    if (this.#list.some((pending) => pending.ref === ref))
      this.#list = this.#list.filter((pending) => pending.ref !== ref);
  }

  #end(ref: string, record: OperationRecord | null): void {
    this.#open.get(ref)?.end(record);
    if (this.#open.delete(ref)) this.#keep();
  }

  #keep(): void {
    if (this.#place === null) return;
    const recorded = [...this.#open].filter(([, { operation }]) => operation !== null);
    const requests = recorded.map(([ref, { request }]) => ({ ref, request }));
    storeRequests(this.#place, requests);
  }
}
