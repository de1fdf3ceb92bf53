import { unreachable } from '../../../../../shared/base/assert.ts';
import type { Plan } from '../../../../../shared/engine/api.ts';
import type { MirrorEvent } from '../../../../../shared/sim/timeline.ts';
import type { NodeId } from '../../../../../shared/sim/operation.ts';

/** Messages that passed by, as one line. The same words again only count up: heartbeats would bury everything else. */
export type MessageRow = {
  readonly number: number;
  readonly way: 'in' | 'out' | 'mark';
  readonly text: string;
  readonly peers: readonly NodeId[];
  readonly count: number;
  /** Virtual time of the latest. */
  readonly at: number;
};

const ROWS_MAX = 24;
/** A repeated message is shown as new after this much silence, in virtual milliseconds. */
const NEW_ROW_AFTER_MS = 5000;

/** The messages that came and went at one node, and the node's own marks: the latest rows, newest first. */
export class MessageRows {
  readonly #plan: Pick<Plan, 'describe'>;
  #rows: MessageRow[] = [];
  #count = 0;

  constructor(plan: Pick<Plan, 'describe'>) {
    this.#plan = plan;
  }

  get rows(): readonly MessageRow[] {
    return this.#rows;
  }

  take(event: MirrorEvent): void {
    switch (event.kind) {
      case 'sent':
        this.#add('out', this.#plan.describe(event.body), event.to, event.at);
        return;
      case 'heard':
        this.#add('in', this.#plan.describe(event.body), event.from, event.at);
        return;
      case 'mark':
        this.#add('mark', event.mark.text, null, event.at);
        return;
      case 'finished':
        return;
      default:
        unreachable(event);
    }
  }

  #add(way: MessageRow['way'], text: string, peer: NodeId | null, at: number): void {
    const index = this.#rows.findIndex((row) => row.way === way && row.text === text);
    const known = this.#rows[index];
    if (known !== undefined && way !== 'mark' && at - known.at < NEW_ROW_AFTER_MS) {
      const peers = peer === null || known.peers.includes(peer) ? known.peers : [...known.peers, peer];
      this.#rows = this.#rows.with(index, { ...known, peers, count: known.count + 1, at });
      return;
    }
    const row = { number: ++this.#count, way, text, peers: peer === null ? [] : [peer], count: 1, at };
    this.#rows = [row, ...this.#rows.slice(0, ROWS_MAX - 1)];
  }
}
