import type { BoardId, SetupId } from '#shared/boards/boards.ts';
import { canvasInfoOf } from '#shared/boards/canvas/view-info.ts';
import type { OwnResult } from '#shared/challenges/class/round.ts';
import { foregroundOf, type Foreground } from '#shared/teaching/foreground.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { STUDENT_EVENTS, type Returning } from '#shared/wire/student.ts';
import { openConnection, type RequestResult, type Connection } from '#client/src/net/connection.ts';
import { newRequestId } from '#client/src/net/request-id.ts';
import type { StoredSeat } from '#client/src/net/seat-tokens.ts';
import { sendWithRetry } from '#client/src/net/send-with-retry.ts';
import { ConnectionState } from '#client/src/live/connection.svelte.ts';
import { Painting } from '../canvas/painting.svelte.ts';
import { Turns } from '../decision/turns.svelte.ts';
import { LessonActivity } from '../lesson/lesson-activity.svelte.ts';
import { Voting } from '../question/voting.svelte.ts';
import { OwnRound } from './own-round.svelte.ts';
import { LocalNode } from './seat.svelte.ts';
import { PastNodeView } from './past-node-view.svelte.ts';
import { SeatTab } from './seat-tab.ts';
import type { SeatToken } from './token.ts';
import { UndeliveredRequests } from './undelivered-requests.svelte.ts';
import { WaitingRequests } from './waiting-requests.ts';
import { Merging } from '../merge/merging.svelte.ts';
import { CaseVoting } from '../quiz/case-voting.svelte.ts';

/** A student's page is resuming its seat, showing the join form, seated, or disconnected for good. */
type StudentPhase = 'resuming' | 'joining' | 'seated' | 'gone';

type Token = Pick<SeatToken, 'value' | 'isShared'> & Partial<Pick<SeatToken, 'isVolatile' | 'noteBlock'>>;

/** A server that knows the token answers with the seat at once; silence means that the seat is no more. */
const SEAT_MS = 4000;
const TIMEOUT_MS = 8000;
/** How often somebody who waits for a free node asks for one, real milliseconds. */
const WAIT_MS = 3000;

/** Refusals that say nothing about the seat. */
const PASSING: ReadonlySet<string> = new Set(['offline', 'no-answer', 'too-fast']);

const JOURNEY_TRIES = 8;

/** One student in one classroom: the connection, the seat and the token that leads back to it. */
export class StudentState {
  readonly code: string;
  readonly connection: ConnectionState;
  readonly seat: LocalNode;
  readonly pastView: PastNodeView;
  readonly voting: Voting;
  readonly cases: CaseVoting;
  readonly lesson: LessonActivity;
  readonly turns: Turns;
  readonly merging: Merging;
  readonly painting: Painting;
  readonly round: OwnRound;
  /** Null unless the class is doing a programming challenge. */
  challenge: OwnResult | null = $state.raw(null);
  /** The class asks for student IDs, and has none from this student. */
  isIdWanted = $state(false);
  readonly #connection: Connection;
  readonly #token: Token;
  readonly #undelivered: UndeliveredRequests;
  readonly #unsent: WaitingRequests;
  readonly #tab: SeatTab | null;
  /** Names what this page asks for when it joins: after a lost answer it is given the same seat. */
  readonly #ref = newRequestId();
  #isJoining = $state(false);
  #lostSeat = $state(false);
  #waiting = $state(false);
  #stopped = false;
  /** This connection was told of a seat, though its code may still be on the way. */
  #hasSeat = false;

  readonly phase: StudentPhase = $derived.by(() => {
    const { status } = this.connection;
    const { kind } = status;
    // The last view of a class that has ended stays there to be read.
    const stays = this.ended && this.seat.nodeView !== null;
    if (kind === 'gone' && !stays) return 'gone';
    if (this.#isJoining) return 'joining';
    if (kind === 'refused' && !stays) return 'gone';
    return this.seat.nodeView === null ? 'resuming' : 'seated';
  });

  /** `open` makes the connection; tests give one of their own. */
  constructor(code: string, token: Token, open = openConnection) {
    this.code = code;
    this.#token = token;
    this.#isJoining = token.value === null;
    this.#tab = token.isShared ? new SeatTab(code) : null;
    this.#connection = open(code, STUDENT_EVENTS, async () => {
      if (token.value !== null && (await this.#tab?.takeIfFree()) === false) return null;
      return {
        wire: WIRE_VERSION,
        role: 'student',
        token: token.value,
        resume: token.value === null ? null : this.seat.resume,
      };
    });
    this.#unsent = new WaitingRequests(code, this.#connection);
    this.#connection.keep = (...request) => this.#unsent.keep(...request);
    this.connection = new ConnectionState(this.#connection);
    this.seat = new LocalNode(this.#connection);
    this.pastView = new PastNodeView(this.#connection);
    this.voting = new Voting(this.#connection);
    this.cases = new CaseVoting(this.#connection);
    this.lesson = new LessonActivity(this.#connection, this.seat);
    this.merging = new Merging(this.#connection);
    this.#undelivered = new UndeliveredRequests(code);
    this.painting = new Painting(this.#connection, this.#undelivered);
    this.round = new OwnRound(this.#connection, this.#undelivered, this.seat);
    this.turns = new Turns(this.#connection);
    this.#connection.on('challenge', ({ result }) => (this.challenge = result));
    this.#connection.on('id-wanted', () => (this.isIdWanted = true));
    this.#connection.on('seat', () => {
      this.#isJoining = false;
      this.#hasSeat = true;
    });
    this.#connection.onStatus((status) => {
      if (status.kind !== 'online') this.#hasSeat = false;
      if (token.value === null) return;
      if (status.kind === 'online') this.#expectSeat();
      if (status.kind === 'gone' && status.reason === 'blocked') token.noteBlock?.();
      // Nobody's token any more: the seat was given up while this browser was away.
      if (status.kind === 'refused' && status.reason === 'not-allowed') {
        this.forget();
        this.#lostSeat = true;
        this.useHere();
      }
    });
  }

  get token(): string | null {
    return this.#token.value;
  }

  /** What the server needs to tell this student's story. */
  get storedSeat(): StoredSeat {
    return { code: this.code, token: this.token ?? '' };
  }

  get ended(): boolean {
    const { status } = this.connection;
    if (this.seat.summary?.ended === true) return true;
    if (status.kind === 'refused') return status.reason === 'ended' && !status.closed?.obstacle;
    return status.kind === 'gone' && status.reason === 'ended';
  }

  /** The board that the class plays, whichever event its round came in. Null in a lesson, and until the server has said. */
  get playing(): { readonly board: BoardId; readonly setup: SetupId | null } | null {
    return this.painting.view === null ? this.round.view : canvasInfoOf(this.painting.view);
  }

  get foreground(): Foreground {
    if (this.ended) return 'cluster';
    return foregroundOf(
      {
        question: this.voting.question,
        ownPolls: this.painting.view?.votes,
        lesson: this.lesson.activity,
        merge: this.merging.open && { phase: 'open' },
        hasChallenge: this.challenge !== null,
        hasCase: this.cases.shown !== null,
      },
      { role: 'student', isLookingBack: this.pastView.shown !== null },
    );
  }

  /** The class has begun with slides or questions. The student's node and group will change with its first round or lesson. */
  get isBeforeFirstRound(): boolean {
    const { interlude, isOutsideRound = false } = this.seat.part ?? {};
    const step = (this.painting.view ?? this.round.view)?.phase ?? this.lesson.activity?.section;
    return step === 'lobby' && (interlude !== undefined || isOutsideRound);
  }

  /** The student's group. A lesson's script also has groups that exist only for grading: those with more than a letter. */
  get group(): string | null {
    if (this.isBeforeFirstRound) return null;
    const group = this.seat.summary?.group ?? null;
    return this.lesson.activity === null || group?.length === 1 ? group : null;
  }

  /** Whether a request can be sent at this moment. */
  get canOperate(): boolean {
    return this.connection.online && !this.ended && this.seat.summary?.held === false;
  }

  /** True for somebody who had a seat and finds it gone. */
  get lostSeat(): boolean {
    return this.#lostSeat;
  }

  /** Every node has its student: this page asks for one again and again. */
  get waiting(): boolean {
    return this.#waiting;
  }

  /**
   * Takes a seat under a name, or under one that the server picks. Where every node has its student it goes on asking:
   * somebody leaves, the instructor has students share, or the next act has more nodes. An empty `studentId` says that the
   * student has none.
   */
  async join(
    name: string | null,
    studentId?: string,
    returning: Returning = 'ask',
  ): Promise<RequestResult<'join'>> {
    const answer = await sendWithRetry(() => this.#join(name, studentId, returning), {
      delayMs: WAIT_MS,
      shouldGiveUp: ({ code }) => {
        // A student who is already waiting does not lose their turn to a broken connection.
        const isInterrupted = this.#waiting && PASSING.has(code) && this.#mayComeBack();
        return this.#stopped || (code !== 'full' && !isInterrupted);
      },
      onRetry: () => (this.#waiting = true),
    });
    this.#waiting = false;
    return answer;
  }

  #mayComeBack(): boolean {
    const { kind } = this.connection.status;
    return kind !== 'refused' && kind !== 'gone' && kind !== 'closed';
  }

  async #join(
    name: string | null,
    studentId: string | undefined,
    returning: Returning,
  ): Promise<RequestResult<'join'>> {
    if (!(await this.#comesOnline())) return { ok: false, code: 'offline' };
    const identity = studentId === undefined ? { name } : { name, studentId };
    const answer = await this.#connection.request('join', { ref: this.#ref, ...identity, returning });
    if (!answer.ok) return answer;
    this.isIdWanted = false;
    this.#token.value = answer.token;
    this.#tab?.take();
    // A browser that may not store anything will not find its seat again, and does not say that it will.
    if (this.#token.isVolatile !== true) void this.#connection.request('confirm', {});
    return answer;
  }

  rename(name: string): Promise<RequestResult<'rename'>> {
    return this.#connection.request('rename', { name });
  }

  /** In a hall, a journey can take longer than an acknowledgement may. Asking again keeps its place in the queue. */
  async journey(request: string | undefined): Promise<RequestResult<'journey'>> {
    for (let tries = 1; ; tries++) {
      const reply = await this.#connection.request('journey', request === undefined ? {} : { request });
      if (reply.ok || reply.code !== 'no-answer' || tries === JOURNEY_TRIES) return reply;
    }
  }

  /** Returns the student's ID, after changing it if one is given. */
  async identify(studentId?: string): Promise<RequestResult<'identify'>> {
    const answer = await this.#connection.request('identify', studentId === undefined ? {} : { studentId });
    if (answer.ok && answer.studentId !== '') this.isIdWanted = false;
    return answer;
  }

  /** Frees the seat on the server. `browserStudent` forgets it here. */
  leave(options: { keepMarks: boolean }): Promise<RequestResult<'leave'>> {
    return this.#connection.request('leave', options);
  }

  /** Comes back after having been sent away: another tab had the seat, or the server was offended. */
  useHere(): void {
    this.#tab?.take();
    this.#connection.reconnect();
  }

  /** The seat is no more: the next connection asks for a new one. */
  forget(): void {
    this.seat.pendingRequests.sent.clear();
    this.#undelivered.clear();
    this.#unsent.clear();
    this.#token.value = null;
    this.#isJoining = true;
  }

  stop(): void {
    this.#stopped = true;
    this.#unsent.stop();
    this.connection.stop();
    this.seat.stop();
    this.pastView.stop();
    this.voting.stop();
    this.cases.stop();
    this.merging.stop();
    this.painting.stop();
    this.round.stop();
    this.lesson.stop();
    this.#connection.close();
    this.#tab?.stop();
  }

  /** Waits for the connection: Join, pressed right after the page came, need not be pressed again. */
  async #comesOnline(): Promise<boolean> {
    const until = Date.now() + TIMEOUT_MS;
    while (!this.connection.online && Date.now() < until) {
      const { kind } = this.connection.status;
      if (kind === 'refused' || kind === 'gone') return false;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    return this.connection.online;
  }

  #expectSeat(): void {
    setTimeout(() => {
      if (this.#hasSeat || this.seat.nodeView !== null || !this.connection.online) return;
      if (this.connection.isSlow) this.#expectSeat();
      else this.forget();
    }, SEAT_MS);
  }
}
