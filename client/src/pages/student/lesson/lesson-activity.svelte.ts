import type { StudentLessonView } from '#shared/teaching/slide.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { requestWithRetry } from '#client/src/net/send-with-retry.ts';
import { SyncState } from '#client/src/net/sync-state.svelte.ts';
import type { LocalNode } from '../state/seat.svelte.ts';
import type { LessonCard } from './focus.ts';

type Tap = {
  readonly card: LessonCard;
  /** The node's latest operation before the tap. The same request may be played twice in a row. */
  readonly previous: string | undefined;
  readonly slide: number | undefined;
  readonly state: 'sending' | 'retrying' | 'accepted';
};

/** What the lesson asks of this student, and the card that they have tapped. */
export class LessonActivity {
  #activity: StudentLessonView | null = $state.raw(null);
  #lastCard: LessonCard | null = $state.raw(null);
  #tap: Tap | null = $state.raw(null);
  #act: number | null = null;
  readonly #sync: SyncState;
  readonly #connection: Connection;
  readonly #seat: Pick<LocalNode, 'nodeView'>;
  readonly #stops: readonly (() => void)[];

  constructor(connection: Connection, seat: Pick<LocalNode, 'nodeView'>) {
    this.#connection = connection;
    this.#seat = seat;
    this.#sync = new SyncState(connection, 'activity');
    this.#stops = [
      connection.on('activity', ({ activity }) => this.#onActivity(activity)),
      connection.on('part', ({ act }) => {
        if (act !== this.#act) this.#tap = this.#lastCard = null;
        this.#act = act;
      }),
    ];
  }

  /** Null without a lesson. */
  get activity(): StudentLessonView | null {
    return this.#activity;
  }

  get card(): LessonCard | null {
    return this.#activity?.card ?? null;
  }

  /** How far the current card has got; null until it is tapped. */
  get progress(): Tap['state'] | null {
    return this.#tap !== null && this.#tap.card.ref === this.card?.ref ? this.#tap.state : null;
  }

  get tap(): Tap | null {
    return this.#tap;
  }

  /** The latest card that this page was dealt, whoever played it. */
  get lastCard(): LessonCard | null {
    return this.#lastCard;
  }

  playCard(): void {
    const { card } = this;
    if (card === null || this.progress !== null) return;
    const previous = this.#seat.nodeView?.operations[0]?.id;
    this.#tap = { card, previous, slide: this.#activity?.step?.slide, state: 'sending' };
    void this.#send(this.#tap);
  }

  stop(): void {
    for (const stop of this.#stops) stop();
    this.#sync.stop();
    this.#tap = null;
  }

  #onActivity(activity: StudentLessonView | null): void {
    const wasOffered = this.progress !== null;
    this.#activity = activity;
    this.#lastCard = activity?.card ?? this.#lastCard;
    // Retries stopped when the card was withdrawn, so a card that comes back needs a new tap.
    if (!wasOffered && this.progress !== null) this.#tap = null;
  }

  /** Retries for as long as the card is offered. */
  async #send(tap: Tap): Promise<void> {
    const { ref, request } = tap.card;
    const isLatestTap = (): boolean => this.#tap?.card === tap.card;
    const shouldGiveUp = (): boolean => !isLatestTap() || this.progress === null;
    const reply = await requestWithRetry(
      this.#connection,
      'operate',
      { ref, request },
      {
        sync: this.#sync,
        shouldGiveUp,
        onRetry: () => (this.#tap = { ...tap, state: 'retrying' }),
      },
    );
    if (isLatestTap()) this.#tap = { ...tap, state: reply.ok ? 'accepted' : 'retrying' };
    // If an accepted card is still offered after a reconnection, a restarted server has lost the tap.
    await this.#sync.nextResync();
    if (!shouldGiveUp()) void this.#send(tap);
  }
}
