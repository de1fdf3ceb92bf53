import type { Table } from '#shared/base/table.ts';
import type { Choice } from '#shared/engine/api.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { MirrorEvent } from '#shared/sim/timeline.ts';
import { noteArrival } from '#shared/wire/last-heard.ts';
import { labelOf } from './message-labels.ts';
import { needsAnswer } from './message-log.ts';

/** Another node, as this one knows it. */
export type Peer = {
  readonly id: NodeId;
  /** Virtual time. Null if it has not been heard, or not since its connections were reset. */
  readonly heardAt: number | null;
  /** A message to it has been followed by nothing. That message may have needed no answer. */
  readonly isOverdue: boolean;
  /** It has ignored several messages. */
  readonly silent: boolean;
};

/** Messages to one node since it was last heard, by virtual time. */
type Unanswered = {
  readonly count: number;
  readonly first: number;
  readonly second: number;
  readonly latest: number;
  /** Before that it answered soon. Some are told things that need no answer. */
  readonly answers: boolean;
};

const NOTHING: Unanswered = { count: 0, first: 0, second: 0, latest: 0, answers: true };
/** Longer than any answer takes on a link that works. Virtual milliseconds. */
const ANSWER_MS = 1000;
/** Whoever lets more messages pass before speaking does not answer them. */
const SOON = 3;

/**
 * Which peers answer this node. Most nodes have nothing to say to each other for minutes: silence means something only
 * where somebody is spoken to. One or two messages may need no answer, so it takes three.
 */
export class Contacts {
  readonly #choice: Choice;
  readonly #lastHeard: Map<NodeId, number>;
  readonly #speakers: Set<NodeId>;
  readonly #unanswered = new Map<NodeId, Unanswered>();

  constructor(lastHeard: Readonly<Table<number>>, choice: Choice) {
    this.#choice = choice;
    this.#lastHeard = new Map(Object.entries(lastHeard));
    this.#speakers = new Set(this.#lastHeard.keys());
  }

  /** A snapshot does not say which messages went unanswered, so they are copied from the previous contacts. */
  keepUnanswered(previous: Contacts, now: number): void {
    for (const [id, unanswered] of previous.#unanswered) {
      const isHeardSince = (this.#lastHeard.get(id) ?? -Infinity) > unanswered.first;
      if (!isHeardSince && unanswered.latest <= now) this.#unanswered.set(id, unanswered);
    }
  }

  add(event: MirrorEvent): void {
    if (event.kind === 'heard') {
      noteArrival(this.#lastHeard, event.from, event.body, event.at);
      if (this.#lastHeard.get(event.from) !== event.at) return;
      this.#speakers.add(event.from);
      const { count } = this.#unanswered.get(event.from) ?? NOTHING;
      this.#unanswered.set(event.from, { ...NOTHING, answers: count <= SOON });
    }
    if (event.kind !== 'sent' || event.body.kind === 'reply') return;
    const label = labelOf(this.#choice, event.body);
    if (label !== null && !needsAnswer(label)) return;
    const { count, first, second, answers } = this.#unanswered.get(event.to) ?? NOTHING;
    this.#unanswered.set(event.to, {
      count: count + 1,
      first: count < 1 ? event.at : first,
      second: count < 2 ? event.at : second,
      latest: event.at,
      answers,
    });
  }

  /** Whether it has ever been heard. Some nodes are told things, but never have to speak. */
  hasSpoken(id: NodeId): boolean {
    return this.#speakers.has(id);
  }

  peer(id: NodeId, now: number): Peer {
    const unanswered = this.#unanswered.get(id) ?? NOTHING;
    const isOverdue = unanswered.count > 0 && now - unanswered.first > ANSWER_MS;
    return { id, heardAt: this.#lastHeard.get(id) ?? null, isOverdue, silent: isSilent(unanswered, now) };
  }
}

function isSilent({ count, second, latest, answers }: Unanswered, now: number): boolean {
  if (!answers || count < 3 || now - second <= ANSWER_MS) return false;
  // Who is no longer spoken to owes nothing: a node that has found its leader stops asking the others.
  return now - latest <= ANSWER_MS + (3 * (latest - second)) / (count - 2);
}
