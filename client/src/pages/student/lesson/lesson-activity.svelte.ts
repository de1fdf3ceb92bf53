import type { OperationRecord, OperationRequest } from '../../../../../shared/sim/operation.ts';
import type { Activity } from '../../../../../shared/teaching/slide.ts';
import type { Connection } from '../../../net/connection.ts';
import { operationText } from '../../../text/operations.ts';
import type { SeenOperation } from '../fate.ts';
import type { Seat } from '../seat.svelte.ts';
import type { LessonCard } from './focus.ts';

/** Real milliseconds before a card is sent again. */
const RETRY_MS = 1000;

type Tap = {
  readonly card: LessonCard;
  /** The node's latest operation before the tap. The same request may be played twice in a row. */
  readonly previous: string | undefined;
  readonly state: 'sending' | 'retrying' | 'accepted';
};

/** The latest request at the student's node. */
export type LatestRequest = {
  /** In the words of its card, where this page has seen one. */
  readonly label: string;
  readonly isMine: boolean;
  /** Null until the node has taken it. */
  readonly record: SeenOperation | null;
};

/** What the lesson asks of this student, and the card that they have tapped. */
export class LessonActivity {
  #activity: Activity | null = $state.raw(null);
  #lastCard: LessonCard | null = $state.raw(null);
  #tap: Tap | null = $state.raw(null);
  /** From a lost connection until the next `activity` event: the card may have been withdrawn meanwhile. */
  #isStale = false;
  #act: number | null = null;
  #retry: ReturnType<typeof setTimeout> | undefined;
  readonly #connection: Connection;
  readonly #seat: Pick<Seat, 'picture'>;
  readonly #stops: readonly (() => void)[];

  constructor(connection: Connection, seat: Pick<Seat, 'picture'>) {
    this.#connection = connection;
    this.#seat = seat;
    this.#stops = [
      connection.on('activity', ({ activity }) => this.#onActivity(activity)),
      connection.on('part', ({ act }) => {
        if (act !== this.#act) this.#tap = null;
        this.#act = act;
      }),
      connection.onStatus(({ kind }) => {
        if (kind !== 'online') this.#isStale = true;
      }),
    ];
  }

  /** Null without a lesson. */
  get activity(): Activity | null {
    return this.#activity;
  }

  get card(): LessonCard | null {
    return this.#activity?.card ?? null;
  }

  /** How far the current card has got; null until it is tapped. */
  get progress(): Tap['state'] | null {
    return this.#tap !== null && this.#tap.card.ref === this.card?.ref ? this.#tap.state : null;
  }

  get latestRequest(): LatestRequest | null {
    const record = this.#seat.picture?.operations[0];
    const tap = this.#tap;
    if (tap !== null && tap.state !== 'retrying' && record?.id === tap.previous) {
      return { label: tap.card.button, isMine: true, record: null };
    }
    if (record === undefined) return null;
    const card = [this.#lastCard, tap?.card].find((known) => known && isSameRequest(known.request, record));
    const isMine = card !== undefined && card?.ref === tap?.card.ref;
    return { label: card?.button ?? operationText(record), isMine, record };
  }

  playCard(): void {
    const { card } = this;
    if (card === null || this.progress !== null) return;
    this.#tap = { card, previous: this.#seat.picture?.operations[0]?.id, state: 'sending' };
    void this.#send();
  }

  stop(): void {
    for (const stop of this.#stops) stop();
    this.#tap = null;
    clearTimeout(this.#retry);
  }

  #onActivity(activity: Activity | null): void {
    const wasStale = this.#isStale;
    this.#isStale = false;
    this.#activity = activity;
    this.#lastCard = activity?.card ?? this.#lastCard;
    // Also a card that was accepted: a server that still offers it after a restart has lost the tap.
    if (wasStale) void this.#send();
  }

  /** The server counts a card's `ref` once, so sending it again is always safe. */
  async #send(): Promise<void> {
    clearTimeout(this.#retry);
    const tap = this.#tap;
    if (tap === null || this.progress === null) return;
    const { ref, request } = tap.card;
    const isAccepted = !this.#isStale && (await this.#connection.ask('operate', { ref, request })).ok;
    if (this.#tap?.card.ref !== ref) return;
    this.#tap = { ...tap, state: isAccepted ? 'accepted' : 'retrying' };
    clearTimeout(this.#retry);
    if (!isAccepted) this.#retry = setTimeout(() => void this.#send(), RETRY_MS);
  }
}

function isSameRequest(request: OperationRequest, record: OperationRecord): boolean {
  return operationText(request) === operationText(record);
}
