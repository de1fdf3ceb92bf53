import type { NodeId } from '../../../../../shared/sim/operation.ts';
import type { MirrorEvent } from '../../../../../shared/sim/timeline.ts';

/** Another node, as this one knows it. */
export type Peer = {
  readonly id: NodeId;
  /** Virtual time; null: never. */
  readonly heardAt: number | null;
  /** It was spoken to, and does not answer. */
  readonly silent: boolean;
};

/** Messages to one node since it was last heard, by virtual time. */
type Unanswered = {
  readonly count: number;
  /** When the second of them went, and the latest. */
  readonly second: number;
  readonly latest: number;
  /** Before that it answered soon. Some are told things that need no answer. */
  readonly answers: boolean;
};

const NOTHING: Unanswered = { count: 0, second: 0, latest: 0, answers: true };
/** Longer than any answer takes on a link that works. Virtual milliseconds. */
const ANSWER_MS = 1000;
/** Whoever lets more messages pass before speaking does not answer them. */
const SOON = 3;

/**
 * Who does not answer this node. Most nodes have nothing to say to each other for minutes: silence means something only
 * where somebody is spoken to. One or two messages may need no answer, so it takes three.
 */
export class Contacts {
  readonly #unanswered = new Map<NodeId, Unanswered>();
  /** Peers whose server has closed its connections and has not spoken since. */
  readonly #disconnected = new Set<NodeId>();

  take(event: MirrorEvent): void {
    if (event.kind === 'heard') {
      const { kind } = event.body;
      if (kind === 'disconnected') this.#disconnected.add(event.from);
      else if (kind === 'message' || kind === 'reply') this.#disconnected.delete(event.from);
      // The client beside a crashed server still sends requests, which are no answer from that server.
      if (this.#disconnected.has(event.from)) return;
      const { count } = this.#unanswered.get(event.from) ?? NOTHING;
      this.#unanswered.set(event.from, { ...NOTHING, answers: count <= SOON });
    }
    if (event.kind !== 'sent' || event.body.kind === 'reply') return;
    const before = this.#unanswered.get(event.to) ?? NOTHING;
    const second = before.count < 2 ? event.at : before.second;
    this.#unanswered.set(event.to, { ...before, count: before.count + 1, second, latest: event.at });
  }

  isSilent(node: NodeId, now: number): boolean {
    const { count, second, latest, answers } = this.#unanswered.get(node) ?? NOTHING;
    if (!answers || count < 3 || now - second <= ANSWER_MS) return false;
    // Who is no longer spoken to owes nothing: a node that has found its leader stops asking the others.
    return now - latest <= ANSWER_MS + (3 * (latest - second)) / (count - 2);
  }
}
