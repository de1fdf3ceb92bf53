import type { ToldQuestion } from '../../../text/questions.ts';
import type { Connection } from '../../../net/connection.ts';

/** Real milliseconds before a vote is sent again. */
const RETRY_MS = 1000;

/** `unconfirmed`: the vote left the phone, but the server's reply was lost. */
export type LostVote = 'not-sent' | 'unconfirmed';

/** A tapped answer that the server's view does not show yet. */
type PendingVote = {
  readonly question: number;
  readonly round: ToldQuestion['vote'];
  readonly choice: number;
  delivery: LostVote | 'accepted';
};

/** The class's current question and this student's answer, which is retried for as long as its round is open. */
export class Voting {
  #question: ToldQuestion | null = $state.raw(null);
  #pending: PendingVote | null = $state.raw(null);
  #lost: LostVote | null = $state(null);
  /** From a lost connection until the next `question` event: the round may have changed meanwhile. */
  #isStale = $state(false);
  #retry: ReturnType<typeof setTimeout> | undefined;
  readonly #connection: Connection;
  readonly #stops: readonly (() => void)[];

  constructor(connection: Connection) {
    this.#connection = connection;
    this.#stops = [
      connection.on('question', ({ question }) => this.#onQuestion(question)),
      connection.onStatus(({ kind }) => {
        if (kind !== 'online' && this.#question !== null) this.#isStale = true;
      }),
    ];
  }

  get question(): ToldQuestion | null {
    return this.#question;
  }

  /** The question, while it takes answers. A goal takes none. */
  get openQuestion(): ToldQuestion | null {
    return this.#question?.is === 'open' && this.#question.kind !== 'goal' ? this.#question : null;
  }

  get mine(): number | null {
    return this.#pending?.choice ?? this.#question?.mine ?? null;
  }

  /** Null when no answer is on its way. */
  get progress(): 'sending' | 'offline' | null {
    if (this.#pending === null) return null;
    return this.#isStale ? 'offline' : 'sending';
  }

  /** Set when voting closed before the last answer got through. */
  get lost(): LostVote | null {
    return this.#lost;
  }

  answer(choice: number): void {
    const question = this.openQuestion;
    if (question === null) return;
    this.#lost = null;
    this.#pending = { question: question.number, round: question.vote, choice, delivery: 'not-sent' };
    void this.#send();
  }

  dismissLost(): void {
    this.#lost = null;
  }

  stop(): void {
    for (const stop of this.#stops) stop();
    this.#pending = null;
    clearTimeout(this.#retry);
  }

  #onQuestion(question: ToldQuestion | null): void {
    const wasStale = this.#isStale;
    if (question !== null && question.number !== this.#question?.number) this.#lost = null;
    this.#isStale = false;
    this.#question = question;
    const vote = this.#pending;
    if (vote === null) return;
    const isSameRound = question?.number === vote.question && question.vote === vote.round;
    if (isSameRound && question.is === 'open') {
      if (wasStale) void this.#send();
      else this.#settle(vote);
      return;
    }
    this.#pending = null;
    if (isSameRound) this.#lost = question.mine === vote.choice ? null : 'not-sent';
    else if (vote.delivery !== 'accepted') this.#lost = vote.delivery;
  }

  async #send(): Promise<void> {
    clearTimeout(this.#retry);
    const vote = this.#pending;
    if (vote === null || this.#isStale) return;
    const before = vote.delivery;
    vote.delivery = 'unconfirmed';
    const reply = await this.#connection.ask('answer', { question: vote.question, choice: vote.choice });
    if (this.#pending !== vote) return;
    if (reply.ok) {
      vote.delivery = 'accepted';
      this.#settle(vote);
      return;
    }
    if (reply.code !== 'no-answer') vote.delivery = before;
    clearTimeout(this.#retry);
    this.#retry = setTimeout(() => void this.#send(), RETRY_MS);
  }

  /** Waits for both the reply and the view: a view from before the tap would make the answer jump back. */
  #settle(vote: PendingVote): void {
    if (vote.delivery === 'accepted' && this.#question?.mine === vote.choice) this.#pending = null;
  }
}
