import type { CanvasBoardId } from '#shared/boards/boards.ts';
import { allowsDropOut } from '#shared/boards/canvas/drop-out.ts';
import { findRegionsSetup } from '#shared/boards/canvas/regions/setups.ts';
import { nextTaskOf } from '#shared/boards/canvas/regions/task-records.ts';
import {
  isMerging,
  isPictureHidden,
  LOBBY,
  withNewPicture,
  type CanvasRound,
  type CanvasPhase,
  type CanvasState,
} from '#shared/boards/canvas/round.ts';
import { sizingFor } from '#shared/boards/canvas/sizing.ts';
import { canvasOf, fromCanvasRound, toCanvasRound } from '#shared/boards/canvas/stored.ts';
import { findWhatIf } from '#shared/boards/canvas/what-if/records.ts';
import type { Round } from '#shared/boards/stored-round.ts';
import { FULL_MEMBERS_MAX } from '#shared/round/class-size.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { canvasQuestion, premiseOf } from '#shared/teaching/guidance/canvas-question.ts';
import { whatIfQuestion } from '#shared/teaching/guidance/what-if-question.ts';
import { predictedPictureOf, type Question } from '#shared/teaching/questions/question.ts';
import type { CanvasCue } from '#shared/wire/canvas.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { RequestResult } from '#server/clusters/recording/request-result.ts';
import { paintingGroups } from '../../../seating/painting-groups.ts';
import type { StoredClassroom } from '../../../state/stored-classroom.ts';
import type { BoardContext, Opening } from '../board.ts';
import { NOT_REVEALED } from '../refusals.ts';
import { NOTHING_TO_MERGE, NO_MAJORITY_VOTE, NO_TASK, OTHER_PICTURE } from './refusals.ts';
import { withTask } from './regions/task-rules.ts';
import { originRecordOf, picturesHiddenOnReturn } from './round-origin.ts';

export type CanvasContext = BoardContext<CanvasBoardId>;
export type StoredCanvas = Round<CanvasBoardId>;

/** The moves that change the stored round. */
export type RoundMove = Exclude<CanvasCue['move'], 'switch-bot-off' | 'switch-bot-on' | `vote-${string}`>;

/** An act remembers this many of its hidden pictures. */
const HIDDEN_PICTURES_MAX = 1000;

function predictionRef({ number }: CanvasRound['picture']): string {
  return `canvas-prediction-${number}`;
}

export function isPredictionShown({ questions }: Pick<StoredClassroom, 'questions'>): boolean {
  return questions.shown !== null && predictedPictureOf(questions.shown.asked.question) !== null;
}

/** How one picture leads to the next, and what the teacher's moves do. Asynchronous methods throw StoreError. */
export class CanvasRounds {
  readonly #context: CanvasContext;
  /** The picture whose prediction has been dealt with. */
  #askedFor: number | null = null;

  constructor(context: CanvasContext) {
    this.#context = context;
  }

  /** Null once another act has begun. */
  get current(): CanvasRound | null {
    const { rounds } = this.#context;
    return rounds.isOver ? null : toCanvasRound(rounds.current);
  }

  open(): Opening<CanvasBoardId> {
    const { board: _, ...opening } = fromCanvasRound('canvas', this.#opening());
    return opening;
  }

  /** The state of a blank picture, with what is left to do about the old one. */
  nextPicture(before: StoredCanvas, phase: CanvasPhase): CanvasState {
    const { isHidden, hiddenPictures = [] } = before.state;
    return {
      ...fromCanvasRound(before.board, this.#newPicture(toCanvasRound(before), phase)).state,
      ...(isHidden && { hiddenPictures: [...hiddenPictures, before.number].slice(-HIDDEN_PICTURES_MAX) }),
      ...(before.phase === 'drop-out' && phase !== 'drop-out' && { needsRestart: true }),
    };
  }

  /** `picture`: the one that the teacher saw, so that a repeated cue has no further effect. */
  async move(move: RoundMove, picture: number): Promise<RequestResult<object>> {
    const { guide, polls, stored, rounds } = this.#context;
    const before = rounds.current;
    const startsPicture = ['clear', 'predict', 'drop-out', 'next-task'].includes(move);
    if (startsPicture) await guide.settle();
    const result = await rounds.change((round) => {
      if (picture === round.number) return this.#afterMove(round, move);
      return startsPicture && picture < round.number ? round : OTHER_PICTURE;
    });
    if (!result.ok) return result;
    if (move === 'reveal') await guide.settle();
    const shown = stored.questions.shown?.asked;
    const isWhatIf = shown?.question.topic?.kind === 'what-if';
    // Nothing grades a what-if's prediction, which would show its votes.
    if (move === 'reveal' && isWhatIf) await polls.reveal();
    const isOver =
      shown?.question.topic?.kind === 'canvas-vote' ||
      (isWhatIf && isRevealed(before.phase)) ||
      (isPredictionShown(stored) && (shown?.is === 'graded' || before.phase === 'predict'));
    if (startsPicture && move !== 'predict' && isOver) await polls.dismiss();
    await rounds.reconcile();
    return result;
  }

  /** Replaces a full picture of the phase `drop-out`. */
  async renewPicture(picture: number): Promise<void> {
    await this.#context.rounds.change((round) => {
      if (round.number !== picture || round.phase !== 'drop-out') return round;
      const state = { ...this.nextPicture(round, 'drop-out'), isHidden: round.state.isHidden };
      return { ...round, number: picture + 1, state };
    });
  }

  /** Lets the class paint a task's picture. */
  async markSettled(picture: number): Promise<void> {
    await this.#context.update(picture, ({ state }) => {
      if (state.task === undefined) return state;
      const { isSettling: _, ...task } = state.task;
      return { ...state, task };
    });
  }

  async markRestarted(): Promise<void> {
    await this.#context.rounds.change(({ state: { needsRestart: _, ...state }, ...round }) => ({
      ...round,
      state,
    }));
  }

  /** Whether the class is voting on the picture's prediction, or will be as soon as that is stored. */
  isPredictionOpen(round: CanvasRound): boolean {
    const { stored } = this.#context;
    const shown = stored.questions.shown?.asked;
    const voted = stored.questions.current.asked[shown?.covers?.index ?? -1] ?? shown;
    if (voted?.is === 'open' && predictedPictureOf(voted.question) !== null) return true;
    if (!this.#isPredictionDue(round)) return false;
    // A restart forgets `#askedFor`.
    const wasAsked = stored.questions.current.asked.some(({ ref }) => ref === predictionRef(round.picture));
    return !wasAsked && this.#predictionFor(round) !== null;
  }

  /** Asks the picture's prediction if it is due. */
  async askPrediction(round: CanvasRound): Promise<void> {
    const { stored, polls, rounds } = this.#context;
    const { picture } = round;
    if (!this.#isPredictionDue(round)) return;
    const question = this.#predictionFor(round);
    if (question !== null) await polls.ask(question, predictionRef(picture));
    this.#askedFor = picture.number;
    // The teacher may have cut while the question was being stored.
    if (rounds.isCut && isPredictionShown(stored)) await polls.close();
  }

  /** The class knows the answer to the usual prediction by the time it plays a what-if. */
  #predictionFor({ picture }: CanvasRound): Question | null {
    const { stored, act } = this.#context;
    const { simulation } = act.first.cluster.sequencer;
    const { whatIf } = stored.history.current;
    return whatIf === undefined
      ? canvasQuestion(simulation, picture.number)
      : whatIfQuestion(whatIf.id, premiseOf(simulation), picture.number);
  }

  /** A task is planned instead. */
  #isPredictionDue({ phase, picture, task }: CanvasRound): boolean {
    const hasStudents = this.#context.stored.roster.size > 0;
    return phase === 'predict' && task === undefined && hasStudents && this.#askedFor !== picture.number;
  }

  get #simulations(): Simulation[] {
    return this.#context.act.clusters.map(({ sequencer }) => sequencer.simulation);
  }

  /** A class waits in the lobby once, and warms up unless it has just painted. */
  #opening(): CanvasRound {
    const { all, current } = this.#context.stored.history;
    const earlier = all.slice(0, -1).map(canvasOf);
    if (earlier.length === 0) return LOBBY;
    const last = earlier.at(-1) ?? LOBBY;
    if (current.opensIn === 'lobby' && last.phase === 'lobby') return last;
    const hasPainted = last.phase !== 'lobby';
    const whatIf = current.whatIf && findWhatIf(current.whatIf.id);
    const {
      picture,
      hasBots,
      hasRival = false,
      areNamesHidden = false,
    } = earlier.findLast((round) => round !== undefined) ?? LOBBY;
    const opening = this.#newPicture(
      {
        ...LOBBY,
        picture,
        // In a large class, the empty nodes are only a reserve for latecomers.
        hasBots: hasBots && this.#context.stored.roster.size <= FULL_MEMBERS_MAX,
        ...(hasRival && { hasRival }),
        ...(areNamesHidden && { areNamesHidden }),
      },
      current.opensIn ?? whatIf?.opensIn ?? (hasPainted ? 'predict' : 'warm-up'),
    );
    const returned = originRecordOf(all, current.returnsTo)?.picture;
    if (returned === undefined) return opening;
    const isHidden =
      isPictureHidden(earlier[(current.returnsTo?.act ?? 0) - 1] ?? LOBBY, returned.number) ||
      picturesHiddenOnReturn(all).includes(returned.number);
    return { ...opening, phase: 'reveal', picture: { ...opening.picture, size: returned.size }, isHidden };
  }

  #newPicture(round: CanvasRound, phase: CanvasPhase): CanvasRound {
    const { act, stored } = this.#context;
    const groups = paintingGroups(act.first.cluster, stored.roster, round.hasBots);
    return withTask(withNewPicture(round, phase, sizingFor(groups)), stored.history.current);
  }

  #afterMove(round: StoredCanvas, move: RoundMove): StoredCanvas | Refusal {
    const { rounds, stored } = this.#context;
    const { phase, state } = round;
    const changed = (change: Partial<CanvasState>): StoredCanvas => ({
      ...round,
      state: { ...state, ...change },
    });
    switch (move) {
      case 'hide':
      case 'show':
        return changed({ isHidden: move === 'hide' });
      case 'hide-names':
      case 'show-names':
        return changed({ areNamesHidden: move === 'hide-names' });
      case 'add-bots':
      case 'remove-bots':
        return { ...round, hasBots: move === 'add-bots' };
      case 'add-rival':
        return changed({ hasRival: true });
      case 'next-task': {
        const { setup: id, tasks = [] } = stored.history.current;
        const setup = findRegionsSetup(id);
        const next = setup && nextTaskOf(setup, tasks);
        return next === null ? NO_TASK : rounds.afterMove(changed({ task: { id: next } }), 'predict');
      }
      case 'show-plans':
        if (state.task === undefined) return NO_TASK;
        return isRevealed(phase)
          ? { ...changed({ task: { ...state.task, showsPlans: true } }), phase: 'reveal' }
          : NOT_REVEALED;
      case 'clear':
        return rounds.afterMove(round, phase === 'drop-out' && !rounds.isCut ? phase : 'warm-up');
      case 'drop-out':
        if (phase === move) return round;
        return this.#simulations.every(allowsDropOut) ? rounds.afterMove(round, move) : NO_MAJORITY_VOTE;
      default:
        if (isMerging(move) && !this.#simulations.some(({ plan }) => plan.system.canMerge === true))
          return NOTHING_TO_MERGE;
        return rounds.afterMove(round, move);
    }
  }
}
