import * as v from 'valibot';
import type { ClientEventName, ClientPayload } from '#shared/wire/events.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { sendWithRetry } from '#client/src/net/send-with-retry.ts';
import { SyncState } from '#client/src/net/sync-state.svelte.ts';
import { readStorage, writeStorage } from '#client/src/ui/storage.ts';

/** `scope` is the vote or the act for which the request was meant. */
const Waiting = v.object({ event: v.string(), payload: v.unknown(), scope: v.string() });
type Waiting = v.InferOutput<typeof Waiting>;
const Stored = v.pipe(v.string(), v.parseJson(), v.object({ code: v.string(), requests: v.array(Waiting) }));

const NAME = 'waiting';
const REQUESTS_MAX = 40;
const RETRIED: ReadonlySet<string> = new Set(['offline', 'no-answer', 'too-fast']);

/** The events that say which vote or act the class is at. */
type ScopeEvent = 'question' | 'case' | 'part';

/**
 * Stores the requests that a student's page is still trying to send. After a reload, such as an upgrade causes, the new
 * page sends them if the class is at the same vote or act. Repeating any of them is harmless.
 */
export class WaitingRequests {
  readonly #code: string;
  readonly #connection: Connection;
  readonly #sync: SyncState;
  readonly #scopes = new Map<ScopeEvent, string>();
  #requests: readonly Waiting[];
  /** Those that the page before the reload left, until the server has said where the class is. */
  readonly #inherited: Set<Waiting>;

  constructor(code: string, connection: Connection) {
    this.#code = code;
    this.#connection = connection;
    this.#sync = new SyncState(connection, 'part');
    const stored = v.safeParse(Stored, readStorage(NAME, 'tab'));
    this.#requests = stored.success && stored.output.code === code ? stored.output.requests : [];
    this.#inherited = new Set(this.#requests);
    connection.on('part', ({ act }) => this.#enter('part', String(act)));
    connection.on('question', ({ question }) => this.#enter('question', voteOf(question)));
    connection.on('case', ({ case: shown }) => this.#enter('case', voteOf(shown)));
  }

  /** Stores a request until its `delivery` has ended. */
  keep(event: ClientEventName, payload: unknown, delivery: Promise<unknown>): void {
    const request = { event, payload, scope: this.#scopes.get(scopeEventOf(event)) ?? '' };
    this.#store([...this.#requests, request].slice(-REQUESTS_MAX));
    void delivery.then(() => this.#release(request));
  }

  clear(): void {
    this.#inherited.clear();
    this.#store([]);
  }

  /** Stops retrying, and leaves the stored requests to the next page. */
  stop(): void {
    this.#requests = [];
    this.#sync.stop();
  }

  #enter(scopeEvent: ScopeEvent, scope: string): void {
    this.#scopes.set(scopeEvent, scope);
    for (const request of this.#inherited) {
      if (scopeEventOf(request.event) !== scopeEvent) continue;
      this.#inherited.delete(request);
      if (request.scope === scope) void this.#resend(request);
      else this.#store(this.#requests.filter((other) => other !== request));
    }
  }

  async #resend(request: Waiting): Promise<void> {
    // The server validates what another build has stored.
    const event = request.event as ClientEventName;
    const payload = request.payload as ClientPayload<ClientEventName>;
    const isWanted = (): boolean =>
      this.#requests.includes(request) && this.#scopes.get(scopeEventOf(event)) === request.scope;
    await sendWithRetry(() => this.#connection.request(event, payload), {
      sync: this.#sync,
      shouldGiveUp: ({ code }) => !RETRIED.has(code) || !isWanted(),
    });
    this.#release(request);
  }

  /** Earlier requests of the same kind go too, because a vote that was sent again would undo the later one. */
  #release(request: Waiting): void {
    const index = this.#requests.indexOf(request);
    if (index < 0) return;
    this.#store(this.#requests.filter(({ event }, position) => position > index || event !== request.event));
  }

  #store(requests: readonly Waiting[]): void {
    this.#requests = requests;
    writeStorage(NAME, requests.length === 0 ? null : JSON.stringify({ code: this.#code, requests }), 'tab');
  }
}

/** An answer belongs to its vote, and any other request to the act. */
function scopeEventOf(request: string): ScopeEvent {
  if (request === 'answer') return 'question';
  return request === 'answer-case' ? 'case' : 'part';
}

function voteOf(
  question: { readonly number: number; readonly vote: number; readonly is: string } | null,
): string {
  return question?.is === 'open' ? `${question.number}.${question.vote}` : 'none';
}
