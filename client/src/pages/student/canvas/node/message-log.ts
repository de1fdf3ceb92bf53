import { authorOf, parseKey } from '../../../../../../shared/canvas/picture.ts';
import {
  HEARTBEAT,
  PRE_VOTE,
  VOTE,
  VOTE_REQUEST,
  type MessageLabel,
} from '../../../../../../shared/describe/messages/label.ts';
import type { Choice } from '../../../../../../shared/engine/api.ts';
import type { NodeId } from '../../../../../../shared/sim/operation.ts';
import type { MirrorEvent } from '../../../../../../shared/sim/timeline.ts';
import { labelOf } from './message-labels.ts';

/** What a message is about, as far as painting goes. `strokes`: several in one message. */
export type Topic =
  | 'stroke'
  | 'strokes'
  | 'ack'
  | 'refusal'
  | 'query'
  | 'leader-check'
  | 'heartbeat'
  | 'pre-vote'
  | 'vote-request'
  | 'vote'
  | 'other';

/** Equal messages to or from several nodes. */
export type LogEntry = {
  readonly id: number;
  readonly direction: 'sent' | 'received';
  readonly topic: Topic;
  readonly key: string | null;
  /** Null unless the message carries a stroke. */
  readonly author: ReturnType<typeof authorOf> | null;
  readonly peers: Set<NodeId>;
  /** The virtual times of the first and the latest of them. */
  readonly firstAt: number;
  lastAt: number;
};

const ENTRIES_MAX = 40;
/** After this much silence, an equal message starts a new entry. Virtual milliseconds. */
const REPEAT_MS = 3000;
const TOPICS_BY_WORD: ReadonlyMap<string, Topic> = new Map([
  [HEARTBEAT.word, 'heartbeat'],
  [PRE_VOTE.word, 'pre-vote'],
  [VOTE_REQUEST.word, 'vote-request'],
  ['leader?', 'leader-check'],
  ['writes', 'strokes'],
]);

/** The messages that one node has exchanged with other nodes lately. */
export class MessageLog {
  /** The node that this one last voted for; null if it has seen no election. */
  votedFor: NodeId | null = null;
  readonly #self: NodeId;
  /** By content, oldest first. */
  readonly #entries = new Map<string, LogEntry>();
  #count = 0;

  constructor(self: NodeId) {
    this.#self = self;
  }

  /** Newest first. */
  get entries(): readonly Readonly<LogEntry>[] {
    return [...this.#entries.values()].reverse();
  }

  add(event: MirrorEvent, choice: Pick<Choice, 'system' | 'stores'>): void {
    if (event.kind !== 'sent' && event.kind !== 'heard') return;
    const peer = event.kind === 'sent' ? event.to : event.from;
    const label = labelOf(choice, event.body);
    const topic = label && topicOf(label);
    if (peer === this.#self || label === null || topic === null) return;
    const direction = event.kind === 'sent' ? 'sent' : 'received';
    if (direction === 'sent' && topic === 'vote') this.votedFor = peer;
    const { key } = label;
    const value = topic === 'stroke' ? (label.values.at(-1) ?? null) : null;
    const content = `${direction} ${topic} ${key} ${String(value)}`;
    const known = this.#entries.get(content);
    // Upkeep never pauses, so its entry starts afresh now and then to list only the nodes that still take part.
    const since = key === null ? known?.firstAt : known?.lastAt;
    if (known !== undefined && event.at - (since ?? 0) < REPEAT_MS) {
      known.peers.add(peer);
      known.lastAt = event.at;
      return;
    }
    const author = value === null ? null : authorOf(value);
    const times = { firstAt: event.at, lastAt: event.at };
    this.#entries.delete(content);
    this.#entries.set(content, {
      id: ++this.#count,
      direction,
      topic,
      key,
      author,
      peers: new Set([peer]),
      ...times,
    });
    const [oldest = ''] = this.#entries.keys();
    if (this.#entries.size > ENTRIES_MAX) this.#entries.delete(oldest);
  }
}

/** Null for upkeep that says nothing about strokes or leaders. */
function topicOf(label: MessageLabel): Topic | null {
  const { role, word, key, values } = label;
  if (label === VOTE) return 'vote';
  const topic = TOPICS_BY_WORD.get(word);
  if (topic !== undefined) return topic;
  if (role === 'background') return null;
  if (role !== 'data') return role;
  return values.length > 0 && key !== null && parseKey(key) !== null ? 'stroke' : 'other';
}
