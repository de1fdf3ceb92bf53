import type { ClusterCommand } from '#shared/sim/command.ts';
import type { Foreground } from '#shared/teaching/foreground.ts';
import type { PresenterNotes, Slide } from '#shared/teaching/slide.ts';
import type { SlideCue } from '#shared/wire/slides.ts';
import { hasMotion, hasSteps } from '#client/src/features/slides/content.ts';
import type { ClassroomState } from '#client/src/live/classroom.svelte.ts';
import type { Connection } from '#client/src/net/connection.ts';
import type { Cues } from './cues.svelte.ts';

type Classroom = ClassroomState & { readonly foreground: Foreground };

/** A second press within this time is part of a double click. */
const DOUBLE_PRESS_MS = 500;
/** Skipping cards and closing a nearly empty vote can't be undone, so their buttons wait this long to be read. */
const READING_MS = 1500;
const MOTION_MOVES: readonly SlideCue['move'][] = ['play-again', 'step-forward', 'step-back'];

export type NextAction = PresenterNotes['next']['does'];
/** The ways to abandon a lesson. */
export type Discard = 'restart' | 'another' | 'free-play';

/** Handles the teacher's lesson navigation from any view, button or key, and guards against accidental presses. */
export class LessonControls {
  /** The pending confirmation for abandoning a lesson in progress. */
  discarding: { readonly kind: Discard; readonly resolve: (isConfirmed: boolean) => void } | null =
    $state.raw(null);

  readonly #classroom: Classroom;
  readonly #cues: Cues;
  readonly #doublePress = new Cooldown();
  readonly #newCards = new Cooldown();
  /** The slide and round that the presses refer to. */
  #position = '';
  #hadCards = false;
  #isWarned = $state(false);

  constructor(classroom: Classroom, cues: Cues, connection: Pick<Connection, 'on' | 'onStatus'>) {
    this.#classroom = classroom;
    this.#cues = cues;
    connection.on('slide', ({ slide, notes }) => this.#observe(slide, notes));
    connection.onStatus(({ kind }) => {
      if (kind === 'online' && !cues.isPending('slide')) cues.dismiss('slide');
    });
  }

  get nextAction(): NextAction {
    return this.#classroom.notes?.next.does ?? 'wait';
  }

  /** Next was pressed on a nearly empty vote: it now asks whether to close it. */
  get isConfirmingClose(): boolean {
    return this.#isWarned && this.#closesSparseVote;
  }

  /** True just after a press, and while its request is pending. */
  get isBusy(): boolean {
    return this.#doublePress.isActive || this.#cues.isPending('slide') || this.#cues.isPending('question');
  }

  get canGoNext(): boolean {
    const action = this.nextAction;
    return !this.isBusy && action !== 'wait' && !(action === 'skip-cards' && this.#newCards.isActive);
  }

  get hasPrevious(): boolean {
    return (this.#classroom.slide?.index ?? 0) > 0;
  }

  get isInProgress(): boolean {
    const { slide } = this.#classroom;
    return slide !== null && (slide.isReview || (slide.section !== 'lobby' && slide.section !== 'summary'));
  }

  /** Whether the lesson has yet to start. After Back, the wall shows the lobby of one that has. */
  get isInLobby(): boolean {
    const { slide } = this.#classroom;
    return slide?.section === 'lobby' && !slide.isReview;
  }

  next(): void {
    if (this.#classroom.foreground === 'what-if') return this.endWhatIf();
    const action = this.nextAction;
    if (!this.canGoNext || action === 'end') return;
    if (this.#closesSparseVote && !this.#isWarned) {
      this.#isWarned = true;
      this.#doublePress.start(READING_MS);
    } else {
      this.#move(action === 'skip-cards' ? 'skip-cards' : 'next');
    }
  }

  /** For a press outside the lesson's own moves, after which another button appears in the same place. */
  ignoreDoublePress(): void {
    this.#doublePress.start(DOUBLE_PRESS_MS);
  }

  back(): void {
    if (this.#classroom.foreground === 'what-if') return this.endWhatIf();
    if (this.isConfirmingClose) {
      this.#isWarned = false;
      this.#doublePress.start(DOUBLE_PRESS_MS);
    } else if (!this.isBusy && this.hasPrevious) {
      this.#move('back');
    }
  }

  /** Does nothing unless the wall shows an earlier slide. */
  async returnToReached(): Promise<void> {
    const { slide, notes } = this.#classroom;
    if (slide?.isReview === true && notes !== null)
      await this.#cues.slide({ kind: 'slide', move: 'return', act: notes.act, from: slide.index });
  }

  /** Whether the slide on the wall has a picture, whose motion can be played again. */
  get canPlayAgain(): boolean {
    const { slide } = this.#classroom;
    return slide !== null && hasMotion(slide.content);
  }

  playAgain(): void {
    if (this.canPlayAgain && !this.isBusy) this.#move('play-again');
  }

  /** Whether the slide's picture has messages or requests that move. */
  get canStep(): boolean {
    const { slide, foreground } = this.#classroom;
    return slide !== null && this.canPlayAgain && foreground !== 'what-if' && hasSteps(slide.content);
  }

  stepForward(): void {
    if (this.canStep && !this.isBusy) this.#move('step-forward');
  }

  stepBack(): void {
    if (this.canStep && !this.isBusy) this.#move('step-back');
  }

  /** Covers the slide with a copy of the cluster after these steps. */
  whatIf(steps: readonly ClusterCommand[]): void {
    if (!this.#cues.isPending('slide')) this.#sendWhatIf([...steps]);
  }

  /** Next takes the place of this button, so a double click must not reach it. */
  endWhatIf(): void {
    this.#doublePress.start(DOUBLE_PRESS_MS);
    this.#sendWhatIf(null);
  }

  /** Plays this option of the fork on the wall, whatever the vote says. */
  playBranch(option: number): void {
    if (!this.isBusy) this.#move('next', option);
  }

  voteAgain(): void {
    if (!this.isBusy) this.#move('vote-again');
  }

  async leave(move: 'restart' | 'free-play'): Promise<void> {
    if (!this.isInProgress && this.isBusy) return;
    if (await this.confirmDiscard(move)) this.#move(move);
  }

  /** Resolves to true at once unless a lesson is in progress. */
  confirmDiscard(kind: Discard): Promise<boolean> {
    if (!this.isInProgress) return Promise.resolve(true);
    this.answerDiscard(false);
    return new Promise((resolve) => (this.discarding = { kind, resolve }));
  }

  answerDiscard(isConfirmed: boolean): void {
    this.discarding?.resolve(isConfirmed);
    this.discarding = null;
  }

  get #closesSparseVote(): boolean {
    const next = this.#classroom.notes?.next;
    return this.nextAction === 'slide' && next?.does === 'slide' && next.closesSparseVote;
  }

  #sendWhatIf(steps: ClusterCommand[] | null): void {
    const { slide, notes } = this.#classroom;
    if (slide !== null && notes !== null)
      void this.#cues.slide({ kind: 'what-if', act: notes.act, from: slide.index, steps });
  }

  #move(move: SlideCue['move'], branch?: number): void {
    const { slide, notes, lessonLanguages } = this.#classroom;
    if (slide === null || notes === null) return;
    // Next never waits for the motion.
    if (!MOTION_MOVES.includes(move)) this.#doublePress.start(DOUBLE_PRESS_MS);
    void this.#cues.slide({
      kind: 'slide',
      move,
      act: notes.act,
      from: slide.index,
      ...(branch === undefined ? {} : { branch }),
      ...(move === 'restart' && lessonLanguages.chosen !== null && { language: lessonLanguages.chosen }),
    });
  }

  #observe(slide: Slide | null, notes: PresenterNotes | null): void {
    const round = slide?.content.kind === 'question' ? slide.content.question.round : 0;
    const position = [notes?.act, slide?.index, round, slide?.hasPoll].join();
    const hasCards = notes?.next.does === 'skip-cards';
    const hasMoved = position !== this.#position;
    if (hasCards && (hasMoved || !this.#hadCards)) this.#newCards.start(READING_MS);
    if (hasMoved) this.#isWarned = false;
    if (hasMoved && !this.#cues.isPending('slide')) this.#cues.dismiss('slide');
    this.#position = position;
    this.#hadCards = hasCards;
  }
}

class Cooldown {
  #isRunning = $state(false);
  #endsAt = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** A hidden tab's timers fire up to a second late, which would swallow the next press of the wall's clicker. */
  get isActive(): boolean {
    return this.#isRunning && !(document.hidden && performance.now() >= this.#endsAt);
  }

  start(ms: number): void {
    clearTimeout(this.#timer);
    this.#isRunning = true;
    this.#endsAt = performance.now() + ms;
    this.#timer = setTimeout(() => (this.#isRunning = false), ms);
  }
}
