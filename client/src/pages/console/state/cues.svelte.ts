import type { Cue, Overflow } from '../../../../../shared/wire/classroom.ts';
import type { SlideCue } from '../../../../../shared/wire/slides.ts';
import type { Connection } from '../../../net/connection.ts';
import { newRequestId } from '../../../net/request-id.ts';
import { SyncState } from '../../../net/sync-state.svelte.ts';
import { sendInstructorRequest } from './send-instructor-request.ts';
import { ControlStatuses } from './control-statuses.svelte.ts';

type ActCue = Extract<Cue, { kind: 'act' }>;

/** Cues of this console, which the whole classroom follows whichever cluster is in view. */
export class Cues extends ControlStatuses {
  readonly #connection: Pick<Connection, 'request'>;
  readonly #sync: SyncState;
  /** By control, a cue of which nobody knows whether it was followed. */
  readonly #unsure = new Map<string, { readonly ref: string; readonly text: string }>();
  #currentAct: number | null = null;

  constructor(connection: Pick<Connection, 'request' | 'on' | 'onStatus'>) {
    super();
    this.#connection = connection;
    this.#sync = new SyncState(connection, 'classroom');
    connection.on('classroom', ({ act }) => (this.#currentAct = act));
  }

  /** Begins the next act with the same people: one cluster for each form. */
  act(forms: ActCue['forms'], overflow: Overflow): Promise<boolean> {
    return this.#call('act', { kind: 'act', forms, overflow });
  }

  /** Says what becomes of students who find no free node. */
  overflow(overflow: Overflow): Promise<boolean> {
    return this.#call('overflow', { kind: 'overflow', overflow });
  }

  /** The clusters that the wall shows, at most two; none: all of them. */
  wall(clusters: readonly string[]): Promise<boolean> {
    return this.#call('wall', { kind: 'wall', clusters: [...clusters] });
  }

  /** Moves through the lesson, or out of it. */
  slide(cue: SlideCue): Promise<boolean> {
    return this.#call('slide', cue);
  }

  /** `seconds`: null for no limit. */
  decisionLimit(seconds: number | null): Promise<boolean> {
    return this.#call('decisions', { kind: 'decision-limit', seconds });
  }

  skipDecisions(): Promise<boolean> {
    return this.#call('decisions', { kind: 'skip-decisions' });
  }

  podium(shown: boolean): Promise<boolean> {
    return this.#call('podium', { kind: 'podium', shown });
  }

  /** Asks everybody a question of the instructor's own. */
  ask(question: Extract<Cue, { kind: 'ask' }>['question']): Promise<boolean> {
    return this.#call('ask', { kind: 'ask', question });
  }

  /** Takes the question that is asked a step further. */
  question(kind: 'close' | 'again' | 'reveal' | 'grade' | 'dismiss'): Promise<boolean> {
    return this.#call('question', { kind });
  }

  /** Has this console look at another cluster. Its recording follows. */
  look(cluster: string): Promise<boolean> {
    return this.settle('look', () => this.#connection.request('look', { cluster }));
  }

  /**
   * One cue under one reference, also when the instructor presses again after an answer that never came: the act that
   * may have begun must not be followed by its twin.
   */
  #call(control: string, cue: Cue): Promise<boolean> {
    return this.settle(control, async () => {
      const text = JSON.stringify(cue);
      const before = this.#unsure.get(control);
      const isResend = before?.text === text;
      const ref = isResend ? before.ref : newRequestId();
      const act = this.#currentAct;
      // These two may have started the new act themselves, and only the reply says so.
      const mayStartAct = cue.kind === 'act' || cue.kind === 'slide';
      const answer = await sendInstructorRequest(() => this.#connection.request('cue', { ref, cue }), {
        sync: this.#sync,
        isResend,
        isObsolete: () => !mayStartAct && this.#currentAct !== act,
      });
      if (!answer.ok && answer.code === 'no-answer') this.#unsure.set(control, { ref, text });
      else this.#unsure.delete(control);
      return answer;
    });
  }
}
