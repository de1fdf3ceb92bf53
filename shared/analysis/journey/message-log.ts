import { labelMessage } from '../../describe/messages/index.ts';
import type { Simulation } from '../../engine/api.ts';
import type { OperationRecord } from '../../sim/operation.ts';
import type { InFlightMessage, TimelineEvent } from '../../sim/timeline.ts';
import { isRunning } from '../situation.ts';
import type { SentMessage } from './observations.ts';

/** Later messages of a request repeat the earlier ones. */
const MESSAGES_MAX = 400;

/** Notes the messages that some requests send until their answers. */
export class MessageLog {
  /** By request ID. */
  readonly messages = new Map<string, SentMessage[]>();
  readonly #simulation: Simulation;
  /** The lists of the requests that still wait. */
  readonly #open = new Map<string, SentMessage[]>();

  /** Pass the simulation's events to `observe`. */
  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  follow({ id }: Pick<OperationRecord, 'id'>): void {
    const sent: SentMessage[] = [];
    this.messages.set(id, sent);
    this.#open.set(id, sent);
  }

  add(id: string, flight: InFlightMessage): void {
    const sent = this.#open.get(id);
    if (sent !== undefined && sent.length < MESSAGES_MAX)
      sent.push(...sentMessageOf(this.#simulation, flight));
  }

  observe(event: TimelineEvent): void {
    if (event.kind === 'finished') this.#open.delete(event.id);
  }
}

/** Nothing for upkeep, unless it is the client's failed attempt to connect. */
function sentMessageOf(
  { header, world }: Simulation,
  { from, to, sentAt, body }: InFlightMessage,
): SentMessage[] {
  const { role } = labelMessage(header, body);
  const kind = role === 'refusal' ? role : role === 'ack' || body.kind === 'reply' ? 'answer' : 'data';
  const isStopped =
    world.isCut(from, to, body.kind === 'message' ? 'replicas' : 'clients') || !isRunning(world, to);
  if (role === 'background' && !(isStopped && body.kind === 'request')) return [];
  return [{ at: sentAt, from, to, kind, isStopped }];
}
