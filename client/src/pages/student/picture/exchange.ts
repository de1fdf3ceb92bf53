import type { MessageLabel } from '../../../../../shared/describe/messages/index.ts';
import type { Choice } from '../../../../../shared/engine/api.ts';
import type { Body } from '../../../../../shared/sim/node.ts';
import type { NodeId } from '../../../../../shared/sim/operation.ts';
import type { MirrorEvent } from '../../../../../shared/sim/timeline.ts';
import { retryLoad } from '../../../net/retry-load.ts';

/** A message after this much quiet begins a new exchange. Virtual milliseconds. */
const QUIET_MS = 1500;
const MESSAGES_MAX = 24;
const BACKLOG_MIN = 200;

type Systems = Pick<Choice, 'system' | 'stores'>;

export type OwnMessage = {
  readonly id: string;
  readonly peer: NodeId;
  readonly isSent: boolean;
  readonly label: MessageLabel;
  readonly at: number;
};

export function isAnswer({ role, word }: MessageLabel): boolean {
  return role === 'ack' || role === 'refusal' || word === 'value';
}

export const messageLabels = () =>
  retryLoad(() => import('../../../../../shared/describe/messages/index.ts'));

/** The latest burst of messages that a node sent and heard, without background traffic. */
export class Exchange {
  messages: readonly OwnMessage[] = [];
  #labelOf: ((body: Body) => MessageLabel) | null = null;
  readonly #choice: Systems;
  /** The latest events, until they can be labelled. */
  #backlog: MirrorEvent[] = [];
  #isLoading = false;
  #count = 0;

  constructor(choice: Systems) {
    this.#choice = choice;
  }

  /** Loads the labels, which joining a class must not wait for. Without them the exchange stays empty. */
  load(onLoaded: () => void): void {
    if (this.#isLoading) return;
    this.#isLoading = true;
    messageLabels().then(
      ({ labelMessage }) => {
        this.#labelOf = (body) => labelMessage(this.#choice, body);
        for (const event of this.#backlog.splice(0)) this.take(event);
        onLoaded();
      },
      (error: unknown) => console.error(error),
    );
  }

  take(event: MirrorEvent): void {
    if (event.kind !== 'sent' && event.kind !== 'heard') return;
    if (this.#labelOf === null) {
      if (this.#backlog.push(event) > 2 * BACKLOG_MIN) this.#backlog = this.#backlog.slice(-BACKLOG_MIN);
      return;
    }
    const label = this.#labelOf(event.body);
    if (label.role === 'background') return;
    const [isSent, peer] = event.kind === 'sent' ? [true, event.to] : [false, event.from];
    const isQuiet = event.at - (this.messages.at(-1)?.at ?? -Infinity) > QUIET_MS;
    // An answer belongs to its question, however late it comes.
    const earlier = isQuiet && (isSent || !isAnswer(label)) ? [] : this.messages;
    const withPeer = earlier.filter((message) => message.peer === peer);
    // An acknowledgement of background traffic is background too.
    if (label.role === 'ack' && withPeer.at(-1)?.isSent !== !isSent) return;
    const message = { id: `own ${++this.#count}`, peer, isSent, label, at: event.at };
    this.messages = [...earlier.slice(1 - MESSAGES_MAX), message];
  }
}
