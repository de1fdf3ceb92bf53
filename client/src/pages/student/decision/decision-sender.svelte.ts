import type { Turn } from '#shared/teaching/decisions/decision-view.ts';
import { newRequestId } from '#client/src/net/request-id.ts';
import { requestWithRetry, type SendFailure } from '#client/src/net/send-with-retry.ts';
import type { Turns } from './turns.svelte.ts';

type Open = NonNullable<Turn['open']>;
type Tap = {
  readonly decision: Open;
  readonly option: string;
  readonly ref: string;
  readonly isRetrying: boolean;
};

/** `late`: the tap came after the decision had closed. `missed`: it closed without a tap. */
export type DecisionProblem = 'late' | 'missed';

/** Sends a student's decisions, and tracks the outcome of the latest. */
export class DecisionSender {
  problem: DecisionProblem | null = $state(null);
  #tap: Tap | null = $state.raw(null);
  #seen: Open | null = null;
  readonly #turns: Turns;

  constructor(turns: Turns) {
    this.#turns = turns;
  }

  /** The tap on the open decision, while it is on its way. */
  get tap(): Tap | null {
    return this.#tap?.decision.id === this.#turns.turn?.open?.id ? this.#tap : null;
  }

  choose(option: string): void {
    const decision = this.#turns.turn?.open ?? null;
    if (decision === null || this.tap !== null) return;
    this.#tap = { decision, option, ref: newRequestId(), isRetrying: false };
    this.problem = null;
    void this.#send(this.#tap);
  }

  /** To be called whenever the open decision changes. */
  observe(open: Open | null): void {
    const before = this.#seen;
    this.#seen = open;
    if (before !== null && before.id !== open?.id && before.id !== this.#tap?.decision.id)
      this.problem = 'missed';
  }

  stop(): void {
    this.#tap = null;
  }

  /** Retries also after the decision has closed: only the reply shows whether the tap was in time. */
  async #send(tap: Tap): Promise<void> {
    const { decision, option, ref } = tap;
    const { connection, sync, act } = this.#turns;
    const isObsolete = (): boolean => this.#tap?.ref !== ref || this.#turns.act !== act;
    const reply = await requestWithRetry(
      connection,
      'decide',
      { ref, decision: decision.id, option },
      {
        sync,
        shouldGiveUp: (failure) => isObsolete() || isTooLate(failure),
        onRetry: () => (this.#tap = { ...tap, isRetrying: true }),
      },
    );
    if (!reply.ok && !isObsolete()) this.problem = 'late';
  }
}

function isTooLate({ code }: SendFailure): boolean {
  return code === 'refused' || code === 'ended';
}
