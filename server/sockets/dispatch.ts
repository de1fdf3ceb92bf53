import * as v from 'valibot';
import { formatIssues } from '#shared/base/format-issues.ts';
import { CLIENT_EVENTS, type ClientEventName } from '#shared/wire/events.ts';
import { isPressEvent, Seen } from '#shared/wire/presses.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { Press } from '#server/classrooms/actions/press-scope.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import { OutcomeUnknown } from '#server/clusters/recording/health.ts';
import type { Clock } from '#server/base/clock.ts';
import { describeError, type Log } from '#server/monitoring/log.ts';
import { StoreError } from '#server/stores/store.ts';
import type { Handlers } from './handlers.ts';
import type { PersonLimits } from './limits.ts';
import type { SocketGauge } from './gauge.ts';
import type { Visitor } from './visitor.ts';

const WithSeen = v.object({ seen: Seen });

export interface DispatchDeps {
  readonly handlers: Handlers;
  readonly clock: Clock;
  readonly log: Log;
  readonly gauge: SocketGauge;
}

/** What a dispatcher knows about its visitor's state. */
export type VisitorState = {
  readonly limits: () => PersonLimits;
  /** Whether this server still serves the class. */
  readonly isServed: () => boolean;
};

/**
 * The single entry point for events from a browser. Nothing else listens on a socket, so every event is parsed,
 * authorised and rate-limited, and none can crash the process.
 */
export class Dispatcher {
  readonly #visitor: Visitor;
  readonly #deps: DispatchDeps;
  readonly #visitorState: VisitorState;

  constructor(visitor: Visitor, visitorState: VisitorState, deps: DispatchDeps) {
    this.#visitor = visitor;
    this.#deps = deps;
    this.#visitorState = visitorState;
  }

  /** Handles one raw event. Never throws. */
  receive(event: unknown, args: readonly unknown[]): void {
    const last = args.at(-1);
    // The acknowledgement is optional, and calling a missing one would crash the process.
    const reply = typeof last === 'function' ? (last as (answer: unknown) => void) : null;
    const payload = reply === null ? args : args.slice(0, -1);
    // Without a reply, the page resends under the same request ID to whichever server has its class.
    if (!this.#visitor.connection.open || !this.#visitorState.isServed()) return;
    if (!this.#visitorState.limits().hear(this.#deps.clock.now())) {
      this.#visitor.connection.disconnectWith('flooding');
      return;
    }
    void this.#answer(event, payload).then((answer) => {
      // A request that was refused because its class is moving to another server can be retried there.
      if (answer?.ok === true || (answer !== undefined && this.#visitorState.isServed())) reply?.(answer);
    });
  }

  /** Undefined if the outcome is unknown. */
  async #answer(event: unknown, args: readonly unknown[]): Promise<{ readonly ok: boolean } | undefined> {
    const { gauge, clock, log } = this.#deps;
    if (!isClientEvent(event)) return this.#refuse(refusal('malformed', 'unknown event'));
    const { roles } = CLIENT_EVENTS[event];
    if (!(roles as readonly string[]).includes(this.#visitor.role)) {
      return this.#refuse(refusal('not-allowed', `${event} is not allowed for the ${this.#visitor.role}`));
    }
    if (!this.#visitorState.limits().take(event, clock.now())) {
      return this.#refuse(refusal('too-fast', `too many ${event} events: try again in a moment`));
    }
    if (args.length > 1) return this.#refuse(refusal('malformed', 'expected a single payload'));
    const began = clock.now();
    try {
      const request = parseRequest(event, args[0]);
      if (!request.ok) return this.#refuse(request);
      const answer = await this.#handle(event, request);
      gauge.asked(event, (clock.now() - began) / 1000);
      return answer.ok ? answer : this.#refuse(answer);
    } catch (error) {
      if (error instanceof OutcomeUnknown) return undefined;
      if (error instanceof StoreError) return this.#refuse(refusal('cannot-record', error.message));
      gauge.failed(event);
      log.error({ event, ...describeError(error) }, 'a handler failed');
      return this.#refuse(refusal('internal', 'internal server error; see the server log'));
    }
  }

  #handle(event: ClientEventName, { payload, seen }: ParsedRequest): Promise<RequestResult<object>> {
    const handler = this.#deps.handlers[event] as (visitor: Visitor, payload: unknown) => unknown;
    const perform = async () => (await handler(this.#visitor, payload)) as RequestResult<object>;
    return isPressEvent(event)
      ? this.#visitor.classroom.presses.run({ event, payload } as Press, seen, perform)
      : perform();
  }

  #refuse(answer: Refusal): Refusal {
    this.#deps.gauge.refused(answer.code);
    return answer;
  }
}

type ParsedRequest = { readonly payload: unknown; readonly seen: Seen | undefined };

/** Separates a press's `seen` from the event's own fields, and checks both. */
function parseRequest(event: ClientEventName, given: unknown): RequestResult<ParsedRequest> {
  const hasSeen = isPressEvent(event) && typeof given === 'object' && given !== null && 'seen' in given;
  if (!hasSeen) return parsePayload(event, given, undefined);
  const parsed = v.safeParse(WithSeen, given);
  const { seen: _, ...payload } = given;
  return parsed.success ? parsePayload(event, payload, parsed.output.seen) : malformed(parsed.issues);
}

function parsePayload(
  event: ClientEventName,
  payload: unknown,
  seen: Seen | undefined,
): RequestResult<ParsedRequest> {
  const parsed = v.safeParse(CLIENT_EVENTS[event].schema, payload);
  return parsed.success ? { ok: true, payload: parsed.output, seen } : malformed(parsed.issues);
}

function malformed(issues: Parameters<typeof formatIssues>[0]): Refusal {
  return refusal('malformed', formatIssues(issues).slice(0, 200));
}

function isClientEvent(event: unknown): event is ClientEventName {
  return typeof event === 'string' && Object.hasOwn(CLIENT_EVENTS, event);
}
