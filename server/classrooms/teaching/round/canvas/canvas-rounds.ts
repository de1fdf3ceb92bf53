import { assess } from '#shared/analysis/situation.ts';
import { allowsDropOut } from '#shared/boards/canvas/drop-out.ts';
import { findRegionsSetup } from '#shared/boards/canvas/regions/setups.ts';
import { nextTaskOf } from '#shared/boards/canvas/regions/task-records.ts';
import { catchUpOf } from '#shared/boards/canvas/results.ts';
import {
  isMerging,
  LOBBY,
  withNewPicture,
  type CanvasRound,
  type CanvasPhase,
} from '#shared/boards/canvas/round.ts';
import { sizingFor } from '#shared/boards/canvas/sizing.ts';
import { strokesIn } from '#shared/boards/canvas/strokes.ts';
import { FULL_MEMBERS_MAX } from '#shared/round/class-size.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { canvasQuestion } from '#shared/teaching/guidance/canvas-question.ts';
import type { CanvasCue } from '#shared/wire/canvas.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import { isCanvas } from '#shared/workloads/canvas.ts';
import type { RequestResult } from '../../../../clusters/recording/request-result.ts';
import type { CurrentAct } from '../../../acts/current-act.ts';
import { paintingGroups } from '../../../seating/painting-groups.ts';
import type { StoredClassroom } from '../../../state/stored-classroom.ts';
import type { GuideQuestions } from '../../guide-questions.ts';
import type { Polls } from '../../polls.ts';
import { NOT_REVEALED } from '../refusals.ts';
import { Rounds } from '../rounds.ts';
import { NOTHING_TO_MERGE, NO_MAJORITY_VOTE, NO_TASK, OTHER_PICTURE } from './refusals.ts';
import { storedWithTasks, withTask } from './regions/task-rules.ts';

export interface CanvasRoundDeps {
  readonly stored: Pick<StoredClassroom, 'history' | 'roster' | 'questions'>;
  readonly act: CurrentAct;
  readonly polls: Polls;
  readonly guide: GuideQuestions;
}

/** The moves that change the stored round. */
export type RoundMove = Exclude<CanvasCue['move'], 'switch-bot-off' | 'switch-bot-on' | `vote-${string}`>;

/** An act remembers this many of its hidden pictures. */
const HIDDEN_PICTURES_MAX = 1000;

/** The canvas's rounds, which keep their released cue and stored field. Asynchronous methods throw StoreError. */
export class CanvasRounds {
  readonly #deps: CanvasRoundDeps;
  readonly #rounds: Rounds<CanvasRound>;
  /** The picture whose prediction has been dealt with. */
  #askedFor: number | null = null;

  constructor(deps: CanvasRoundDeps) {
    this.#deps = deps;
    this.#rounds = new Rounds<CanvasRound>(deps.stored.history, deps.act, {
      read: ({ canvas }) => canvas ?? this.#opening(),
      write: (round, before, act) =>
        storedWithTasks(round, before, act, deps.stored.roster, this.#simulations[0]?.now ?? 0),
      begin: (round, phase) => this.#nextPicture(round, phase),
      beginsAtCut: (round) =>
        ['lobby', 'warm-up', 'drop-out'].includes(round.phase) ||
        (round.phase === 'reveal' && this.#isBlank(round)),
      isCatchingUp: ({ picture }) =>
        this.#simulations.some((one) => catchUpOf(one, assess(one), picture).state === 'running'),
    });
  }

  /** Null unless the act is free play on the canvas. */
  get current(): CanvasRound | null {
    const { lesson, canvas, clusters } = this.#deps.stored.history.current;
    if (lesson !== null) return null;
    const simulations = this.#simulations;
    // For a moment, the next act is stored while the last one's clusters still run.
    const isPlayed = simulations.every(({ header }) => isCanvas(header) && clusters.includes(header.id));
    return isPlayed ? (canvas ?? this.#opening()) : null;
  }

  get isCatchingUp(): boolean {
    return this.#rounds.isCatchingUp;
  }

  get isPredictionShown(): boolean {
    return this.#deps.stored.questions.shown?.asked.question.topic?.kind === 'canvas';
  }

  /** `picture`: the one that the teacher saw, so that a repeated cue has no further effect. */
  async move(move: RoundMove, picture: number): Promise<RequestResult<object>> {
    const { guide, polls, stored } = this.#deps;
    const before = this.current;
    const startsPicture = ['clear', 'predict', 'drop-out', 'next-task'].includes(move);
    if (startsPicture) await guide.settle();
    const result = await this.#rounds.change((round) => {
      if (picture === round.picture.number) return this.#afterMove(round, move);
      return startsPicture && picture < round.picture.number ? round : OTHER_PICTURE;
    });
    if (!result.ok) return result;
    if (move === 'reveal') await guide.settle();
    const shown = stored.questions.shown?.asked;
    const isOver =
      shown?.question.topic?.kind === 'canvas-vote' ||
      (this.isPredictionShown && (shown?.is === 'graded' || before?.phase === 'predict'));
    if (startsPicture && move !== 'predict' && isOver) await polls.dismiss();
    await this.reconcile();
    return result;
  }

  /** Replaces a full picture of the phase `drop-out`. */
  async renewPicture(picture: number): Promise<void> {
    await this.#rounds.change((round) =>
      round.picture.number === picture && round.phase === 'drop-out'
        ? { ...this.#nextPicture(round, 'drop-out'), isHidden: round.isHidden }
        : round,
    );
  }

  /** Lets the class paint a task's picture. */
  async markSettled(picture: number): Promise<void> {
    await this.#rounds.change((round) => {
      if (round.task === undefined || round.picture.number !== picture) return round;
      const { isSettling: _, ...task } = round.task;
      return { ...round, task };
    });
  }

  async markRestarted(): Promise<void> {
    await this.#rounds.change(({ needsRestart: _, ...round }) => round);
  }

  /** Brings the round in line with the network, however it was cut or healed, and asks a prediction that is due. */
  async reconcile(): Promise<void> {
    if (this.current === null) return;
    const { stored, act, polls } = this.#deps;
    await this.#rounds.reconcile(stored.history.current.canvas === undefined);
    const { phase, picture, task } = this.current ?? LOBBY;
    // A task is planned instead.
    if (task !== undefined) return;
    if (phase !== 'predict' || this.#askedFor === picture.number || stored.roster.size === 0) return;
    const question = canvasQuestion(act.first.cluster.sequencer.simulation, picture.number);
    if (question !== null) await polls.ask(question, `canvas-prediction-${picture.number}`);
    this.#askedFor = picture.number;
    // The teacher may have cut while the question was being stored.
    if (this.#rounds.isCut && this.isPredictionShown) await polls.close();
  }

  get #simulations(): Simulation[] {
    return this.#deps.act.clusters.map(({ sequencer }) => sequencer.simulation);
  }

  /** A class waits in the lobby once, and warms up unless it has just painted. */
  #opening(): CanvasRound {
    const { all, current } = this.#deps.stored.history;
    const earlier = all.slice(0, -1).map(({ canvas }) => canvas);
    if (earlier.length === 0) return LOBBY;
    if (current.opensIn === 'lobby') return earlier.at(-1) ?? LOBBY;
    const hasPainted = (earlier.at(-1) ?? LOBBY).phase !== 'lobby';
    const {
      picture,
      hasBots,
      hasRival = false,
      skipsMotion = false,
      areNamesHidden = false,
    } = earlier.findLast((round) => round !== undefined) ?? LOBBY;
    return this.#newPicture(
      {
        ...LOBBY,
        picture,
        // In a large class, the empty nodes are only a reserve for latecomers.
        hasBots: hasBots && this.#deps.stored.roster.size <= FULL_MEMBERS_MAX,
        ...(hasRival && { hasRival }),
        ...(skipsMotion && { skipsMotion }),
        ...(areNamesHidden && { areNamesHidden }),
      },
      current.opensIn ?? (hasPainted ? 'predict' : 'warm-up'),
    );
  }

  /** Begins a blank picture, and remembers what is left to do about the old one. */
  #nextPicture(round: CanvasRound, phase: CanvasPhase): CanvasRound {
    const { picture, isHidden, hiddenPictures = [] } = round;
    return {
      ...this.#newPicture(round, phase),
      ...(isHidden && { hiddenPictures: [...hiddenPictures, picture.number].slice(-HIDDEN_PICTURES_MAX) }),
      ...(round.phase === 'drop-out' && phase !== 'drop-out' && { needsRestart: true }),
    };
  }

  #newPicture(round: CanvasRound, phase: CanvasPhase): CanvasRound {
    const { act, stored } = this.#deps;
    const groups = paintingGroups(act.first.cluster, stored.roster, round.hasBots);
    return withTask(withNewPicture(round, phase, sizingFor(groups)), stored.history.current);
  }

  #isBlank({ picture }: CanvasRound): boolean {
    return this.#simulations.every(({ world }) => strokesIn(world.operations, picture).length === 0);
  }

  #afterMove(round: CanvasRound, move: RoundMove): CanvasRound | Refusal {
    const { phase } = round;
    switch (move) {
      case 'hide':
      case 'show':
        return { ...round, isHidden: move === 'hide' };
      case 'hide-names':
      case 'show-names':
        return { ...round, areNamesHidden: move === 'hide-names' };
      case 'add-bots':
      case 'remove-bots':
        return { ...round, hasBots: move === 'add-bots' };
      case 'add-rival':
        return { ...round, hasRival: true };
      case 'skip-motion':
      case 'play-motion':
        return { ...round, skipsMotion: move === 'skip-motion' };
      case 'next-task': {
        const { setup: id, tasks = [] } = this.#deps.stored.history.current;
        const setup = findRegionsSetup(id);
        const next = setup && nextTaskOf(setup, tasks);
        return next === null ? NO_TASK : this.#rounds.afterMove({ ...round, task: { id: next } }, 'predict');
      }
      case 'show-plans':
        if (round.task === undefined) return NO_TASK;
        return isRevealed(phase)
          ? { ...round, phase: 'reveal', task: { ...round.task, showsPlans: true } }
          : NOT_REVEALED;
      case 'clear':
        return this.#rounds.afterMove(round, phase === 'drop-out' && !this.#rounds.isCut ? phase : 'warm-up');
      case 'drop-out':
        if (phase === move) return round;
        return this.#simulations.every(allowsDropOut)
          ? this.#rounds.afterMove(round, move)
          : NO_MAJORITY_VOTE;
      default:
        if (isMerging(move) && !this.#simulations.some(({ plan }) => plan.system.canMerge === true))
          return NOTHING_TO_MERGE;
        return this.#rounds.afterMove(round, move);
    }
  }
}
