import type { Answer } from '#shared/practice/skill.ts';
import type { CaseView } from '#shared/wire/quiz.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { requestWithRetry } from '#client/src/net/send-with-retry.ts';

/** The class's practice case and this student's answer, which is retried for as long as its vote is open. */
export class CaseVoting {
  shown: CaseView | null = $state.raw(null);
  /** An answer that the server has not acknowledged yet. */
  pending: Answer | null = $state.raw(null);
  readonly #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
    connection.on('case', ({ case: shown }) => {
      const isSameVote =
        shown?.is === 'open' && shown.number === this.shown?.number && shown.vote === this.shown.vote;
      if (!isSameVote) this.pending = null;
      this.shown = shown;
    });
  }

  /** An answer needs no request ID: the last one counts. A newer one stops the retries. */
  async send(answer: Answer): Promise<void> {
    if (this.shown?.is !== 'open') return;
    const payload = { question: this.shown.number, answer: [...answer] };
    this.pending = payload.answer;
    const isOver = (): boolean => this.pending !== payload.answer;
    await requestWithRetry(this.#connection, 'answer-case', payload, {
      shouldGiveUp: ({ code }) => isOver() || code === 'refused',
    });
    if (!isOver()) this.pending = null;
  }

  stop(): void {
    this.pending = null;
  }
}
