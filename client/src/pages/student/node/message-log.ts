import {
  GOSSIP,
  HEARTBEAT,
  isFinding,
  PRE_VOTE,
  RENEW,
  VOTE,
  VOTE_REQUEST,
  type MessageLabel,
} from '#shared/describe/messages/label.ts';
import type { Choice } from '#shared/engine/api.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { MirrorEvent } from '#shared/sim/timeline.ts';
import { labelOf, loadLabels } from './message-labels.ts';

/** What a message is about, in terms that fit every system. `writes`: to several keys, in one message. */
export type Topic =
  | 'data'
  | 'writes'
  | 'ack'
  | 'refusal'
  | 'query'
  | 'leader-check'
  | 'heartbeat'
  | 'gossip'
  | 'pre-vote'
  | 'vote-request'
  | 'vote';

/** Equal messages to or from several nodes. */
export type LogEntry = {
  readonly id: number;
  readonly direction: 'sent' | 'received';
  readonly topic: Topic;
  readonly label: MessageLabel;
  readonly peers: Set<NodeId>;
  /** The virtual times of the first and the latest of them. */
  readonly firstAt: number;
  lastAt: number;
};

/** One message to or from one node. */
export type Exchange = Pick<LogEntry, 'direction' | 'label'> & {
  readonly peer: NodeId;
  readonly at: number;
  /** It goes from a client to a server, which has to reply. */
  readonly isRequest: boolean;
};

const ENTRIES_MAX = 40;
const EXCHANGES_MAX = 400;
const BACKLOG_MAX = 400;
/** After this much silence, an equal message starts a new entry. Virtual milliseconds. */
const REPEAT_MS = 3000;
/** Equal messages that name no key, such as acknowledgements, belong together only if they are this close. */
const BURST_MS = 500;
const TOPICS_BY_WORD: ReadonlyMap<string, Topic> = new Map([
  [HEARTBEAT.word, 'heartbeat'],
  [RENEW.word, 'heartbeat'],
  [GOSSIP.word, 'gossip'],
  [PRE_VOTE.word, 'pre-vote'],
  [VOTE_REQUEST.word, 'vote-request'],
  ['leader?', 'leader-check'],
  ['writes', 'writes'],
]);

/** Periodic messages, which no request has caused. */
export function isUpkeep({ label }: Readonly<LogEntry>): boolean {
  return label.role === 'background';
}

/** False for a message that is an answer itself, and for upkeep that only informs. */
export function needsAnswer(label: MessageLabel): boolean {
  return topicOf(label) !== null && label.role !== 'ack' && label.role !== 'refusal' && !isFinding(label);
}

/** The messages that one node has exchanged with other nodes lately. */
export class MessageLog {
  /** Called when messages that were waiting for their labels have been added. */
  onLabelled: (() => void) | null = null;
  /** The latest messages, oldest first, without upkeep that carries no value. */
  readonly exchanges: Exchange[] = [];
  /** Before this virtual time, `exchanges` may lack some. */
  completeSince = 0;
  readonly #self: NodeId;
  readonly #choice: Pick<Choice, 'system' | 'stores'>;
  /** By content, oldest first. */
  readonly #entries = new Map<string, LogEntry>();
  /** The direction and peer of each acknowledgement that would answer more than upkeep. */
  readonly #expectedAcks = new Set<string>();
  /** Joining a class does not wait for its system's labels. */
  readonly #backlog: MirrorEvent[] = [];
  #isLoading = false;
  #count = 0;

  constructor(self: NodeId, choice: Pick<Choice, 'system' | 'stores'>) {
    this.#self = self;
    this.#choice = choice;
  }

  /** Newest first. */
  get entries(): readonly Readonly<LogEntry>[] {
    return [...this.#entries.values()].reverse();
  }

  add(event: MirrorEvent): void {
    if (event.kind !== 'sent' && event.kind !== 'heard') return;
    const [direction, peer] =
      event.kind === 'sent' ? (['sent', event.to] as const) : (['received', event.from] as const);
    if (peer === this.#self) return;
    const label = labelOf(this.#choice, event.body);
    if (label === null) {
      this.#defer(event);
      return;
    }
    const topic = topicOf(label);
    if (topic === 'ack') {
      if (!this.#expectedAcks.delete(`${direction} ${peer}`) && label.key === null) return;
    } else if (label.role !== 'background')
      this.#expectedAcks.add(`${direction === 'sent' ? 'received' : 'sent'} ${peer}`);
    const { at, body } = event;
    if (topic !== null) this.#record({ direction, topic, label }, peer, at);
    if (label.role === 'background' && label.values.length === 0) return;
    if (
      this.exchanges.push({ direction, label, peer, at, isRequest: body.kind === 'request' }) > EXCHANGES_MAX
    )
      this.completeSince = Math.max(this.completeSince, this.exchanges.shift()?.at ?? 0);
  }

  #record(message: Pick<LogEntry, 'direction' | 'topic' | 'label'>, peer: NodeId, at: number): void {
    const { direction, label } = message;
    const content = `${direction} ${label.word} ${label.key} ${label.values.join()}`;
    const known = this.#entries.get(content);
    // Upkeep never pauses, so its entry starts afresh now and then to list only the nodes that still take part.
    const since = label.key === null ? known?.firstAt : known?.lastAt;
    const limit = label.key === null && label.role !== 'background' ? BURST_MS : REPEAT_MS;
    if (known !== undefined && at - (since ?? 0) < limit) {
      known.peers.add(peer);
      known.lastAt = at;
      return;
    }
    this.#entries.delete(content);
    this.#entries.set(content, {
      ...message,
      id: ++this.#count,
      peers: new Set([peer]),
      firstAt: at,
      lastAt: at,
    });
    const [oldest = ''] = this.#entries.keys();
    if (this.#entries.size > ENTRIES_MAX) this.#entries.delete(oldest);
  }

  #defer(event: MirrorEvent): void {
    if (this.#backlog.push(event) > BACKLOG_MAX) this.#backlog.shift();
    if (this.#isLoading) return;
    this.#isLoading = true;
    void loadLabels().then(() => {
      for (const deferred of this.#backlog.splice(0)) this.add(deferred);
      this.onLabelled?.();
    });
  }
}

/** Null for upkeep that says nothing about who is there or who leads. */
function topicOf(label: MessageLabel): Topic | null {
  if (label === VOTE) return 'vote';
  return TOPICS_BY_WORD.get(label.word) ?? (label.role === 'background' ? null : label.role);
}
