import type { ReadySetup } from '#shared/boards/boards.ts';
import type { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
import type { GroupCount } from '#shared/round/groups.ts';
import type { StepId } from '#shared/round/steps.ts';
import type { WhatIfId } from '#shared/round/what-ifs.ts';
import type { CanvasCue } from '#shared/wire/canvas.ts';
import type { ChallengeCue } from '#shared/wire/challenge.ts';
import type { Cue, Overflow } from '#shared/wire/classroom.ts';
import type { QuizCue } from '#shared/wire/quiz-cues.ts';
import type { RoundCue } from '#shared/wire/round.ts';
import type { SlideCue, WhatIfCue } from '#shared/wire/slides.ts';
import type { SlowMotionCue } from '#shared/wire/slow-motion.ts';
import type { RowMove } from '#shared/wire/teaching-plan.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { newRequestId } from '#client/src/net/request-id.ts';
import { SyncState } from '#client/src/net/sync-state.svelte.ts';
import { sendInstructorRequest } from './send-instructor-request.ts';
import { ControlStatuses } from './control-statuses.svelte.ts';
import type { Presses } from './presses.svelte.ts';
import type { MergeCue } from '#shared/wire/merge.ts';

type ActCue = Extract<Cue, { kind: 'act' }>;

/** These may have started a new act themselves, and only the reply says so. */
const ACT_CUES: readonly Cue['kind'][] = [
  'act',
  'ready-setup',
  'groups',
  'slide',
  'try-what-if',
  'five-nodes',
  'end-what-if',
];

/** By then the teacher has seen whether a cue took effect, so the same cue is a new one. Real milliseconds. */
const RESEND_WITHIN_MS = 60_000;

/** Sends cues, which apply to the whole classroom regardless of the cluster in view. */
export class Cues extends ControlStatuses {
  readonly #connection: Pick<Connection, 'request'>;
  readonly #sync: SyncState;
  /** Cues whose acknowledgement was lost, by control. */
  readonly #unacknowledged = new Map<
    string,
    { readonly ref: string; readonly text: string; readonly at: number }
  >();
  #currentAct: number | null = null;

  constructor(connection: Pick<Connection, 'request' | 'on' | 'onStatus'>, presses: Presses) {
    super(connection, presses);
    this.#connection = connection;
    this.#sync = new SyncState(connection, 'classroom');
    connection.on('classroom', ({ act }) => (this.#currentAct = act));
  }

  /** Starts the next act with the same students and one cluster per form. */
  act(forms: ActCue['forms'], overflow: Overflow): Promise<boolean> {
    return this.#send('act', { kind: 'act', forms, overflow });
  }

  /** Starts the next act with a ready set-up. The server sizes its cluster. */
  readySetup(setup: ReadySetup['id'], groups: GroupCount, steps?: PaintingSteps): Promise<boolean> {
    return this.#send('act', {
      kind: 'ready-setup',
      setup,
      ...(groups > 2 && { groups }),
      ...(steps && { steps }),
    });
  }

  /** Starts a ready set-up in its lobby, for a class that has yet to join. */
  openClass(setup: ReadySetup['id']): Promise<boolean> {
    return this.#send('act', { kind: 'ready-setup', setup, lobby: true });
  }

  /** Starts a round of the class's plan. */
  planRound(round: Omit<Extract<Cue, { kind: 'ready-setup' }>, 'kind'>): Promise<boolean> {
    return this.#send('act', { kind: 'ready-setup', keepsGroups: true, ...round });
  }

  /** Starts slides or the comparison of the class's plan. Null ends the slides. */
  planItem(item: string | null, page?: number): Promise<boolean> {
    return this.#send('act', { kind: 'plan-item', item, ...(page !== undefined && { page }) });
  }

  planRow(move: RowMove, item: string): Promise<boolean> {
    return this.#send('act', { kind: 'plan-row', move, item });
  }

  /** Restarts the canvas or free play in this many groups. */
  groups(count: GroupCount): Promise<boolean> {
    return this.#send('act', { kind: 'groups', count });
  }

  /** Shows the end of an earlier step on the wall. Null returns to the present. */
  lookBack(step: StepId | null): Promise<boolean> {
    return this.#send('round', { kind: 'look-back', act: this.#currentAct ?? 0, step });
  }

  /** Plays the revealed round again with one change. */
  tryWhatIf(id: WhatIfId): Promise<boolean> {
    return this.#send('act', { kind: 'try-what-if', act: this.#currentAct ?? 0, id });
  }

  fiveNodes(): Promise<boolean> {
    return this.#send('act', { kind: 'five-nodes', act: this.#currentAct ?? 0 });
  }

  /** Returns to the round that the what-if began from. */
  endWhatIf(): Promise<boolean> {
    return this.#send('act', { kind: 'end-what-if', act: this.#currentAct ?? 0 });
  }

  /** Has the wall say that the class is saved, or stop saying so. */
  savedNotice(shown = true): Promise<boolean> {
    return this.#send('act', { kind: 'saved-notice', shown });
  }

  blank(shown: boolean): Promise<boolean> {
    return this.#send('blank', { kind: 'blank', shown });
  }

  skipWait(): Promise<boolean> {
    return this.#send('round', { kind: 'skip-wait' });
  }

  /** Sets how to handle students when no node is free. */
  overflow(overflow: Overflow): Promise<boolean> {
    return this.#send('overflow', { kind: 'overflow', overflow });
  }

  /** Selects up to two clusters for the wall. An empty list shows all. */
  wall(clusters: readonly string[]): Promise<boolean> {
    return this.#send('wall', { kind: 'wall', clusters: [...clusters] });
  }

  /** Sets the language of the wall and console. */
  language(language: string): Promise<boolean> {
    return this.#send('language', { kind: 'language', language });
  }

  /** Sets the language of the lesson in this act's lobby. */
  lessonLanguage(act: number, language: string): Promise<boolean> {
    return this.#send('language', { kind: 'lesson-language', act, language });
  }

  /** Stops or restarts the wall's animations. */
  motion(skipped: boolean): Promise<boolean> {
    return this.#send('motion', { kind: 'motion', skipped });
  }

  /** Moves through the lesson, or out of it. */
  slide(cue: SlideCue | WhatIfCue): Promise<boolean> {
    return this.#send('slide', cue);
  }

  /** `seconds`: null for no limit. */
  decisionLimit(seconds: number | null): Promise<boolean> {
    return this.#send('decisions', { kind: 'decision-limit', seconds });
  }

  extraTime(person: string, isGiven: boolean): Promise<boolean> {
    return this.#send('extra-time', { kind: 'extra-time', person, isGiven });
  }

  skipDecisions(): Promise<boolean> {
    return this.#send('decisions', { kind: 'skip-decisions' });
  }

  /** Like a new act, it changes what the class does, so its errors appear in the same place. */
  challenge(cue: ChallengeCue): Promise<boolean> {
    return this.#send('act', cue);
  }

  canvas(move: CanvasCue['move'], picture: number): Promise<boolean> {
    return this.#send('round', { kind: 'canvas', move, picture });
  }

  /** Leads the round of this number on any other board. */
  round(move: RoundCue['move'], round: number): Promise<boolean> {
    return this.#send('round', { kind: 'round', act: this.#currentAct ?? 0, round, move });
  }

  /** Puts a request of the revealed round on the wall. Without a choice, it is the most typical one. */
  slowMotion(choice: Omit<Extract<SlowMotionCue, { kind: 'slow-motion' }>, 'kind'>): Promise<boolean> {
    return this.#send('round', { kind: 'slow-motion', ...choice });
  }

  /** Null returns to the result. */
  slowMotionStep(step: number | null): Promise<boolean> {
    return this.#send('round', { kind: 'slow-motion-step', step });
  }

  playSlowMotionFrom(step: number): Promise<boolean> {
    return this.#send('round', { kind: 'slow-motion-step', step, isPlaying: true });
  }

  merge(cue: MergeCue): Promise<boolean> {
    return this.#send('merge', cue);
  }

  acceptAddress(): Promise<boolean> {
    return this.#send('address', { kind: 'accept-address' });
  }

  podium(shown: boolean): Promise<boolean> {
    return this.#send('podium', { kind: 'podium', shown });
  }

  /** Asks everybody a question that is part of the round. */
  ask(question: Extract<Cue, { kind: 'ask' }>['question']): Promise<boolean> {
    return this.#send('ask', { kind: 'ask', question });
  }

  /** Asks a question of the instructor's own. A vote that is under way continues afterwards. `key`: its right answer. `item`: of the class's plan. */
  interrupt(
    question: Extract<Cue, { kind: 'ask' }>['question'],
    key?: number,
    item?: string,
  ): Promise<boolean> {
    return this.#send('ask', {
      kind: 'ask',
      question,
      interrupts: true,
      ...(key !== undefined && { key }),
      ...(item !== undefined && { item }),
    });
  }

  /** Asks a practice case, or an earlier question again. */
  askQuiz(cue: QuizCue): Promise<boolean> {
    return this.#send('ask', cue);
  }

  /** Advances the current question. */
  question(kind: 'close' | 'again' | 'reveal' | 'grade' | 'dismiss'): Promise<boolean> {
    return this.#send('question', { kind });
  }

  /** Switches this console to another cluster. The server then sends its recording. */
  look(cluster: string): Promise<boolean> {
    return this.track('look', () => this.#connection.request('look', { cluster }));
  }

  /**
   * Reuses the request ID when the instructor presses again after a lost acknowledgement, so that an act cannot start
   * twice.
   */
  #send(control: string, cue: Cue): Promise<boolean> {
    return this.track(control, async (stamp) => {
      const text = JSON.stringify(cue);
      const before = this.#unacknowledged.get(control);
      const isResend = before?.text === text && Date.now() - before.at < RESEND_WITHIN_MS;
      const ref = isResend ? before.ref : newRequestId();
      const act = this.#currentAct;
      const mayStartAct = ACT_CUES.includes(cue.kind);
      const payload = { ref, cue, ...stamp };
      const reply = await sendInstructorRequest(() => this.#connection.request('cue', payload), {
        sync: this.#sync,
        isResend,
        isObsolete: () => !mayStartAct && this.#currentAct !== act,
      });
      if (!reply.ok && reply.code === 'no-answer')
        this.#unacknowledged.set(control, { ref, text, at: Date.now() });
      else this.#unacknowledged.delete(control);
      return reply;
    });
  }
}
