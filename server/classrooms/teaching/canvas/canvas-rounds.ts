import { assess } from '../../../../shared/analysis/situation.ts';
import { allowsDropOut } from '../../../../shared/canvas/drop-out.ts';
import { catchUpOf, hasCut } from '../../../../shared/canvas/results.ts';
import {
  isMerging,
  isRevealed,
  LOBBY,
  withNewPicture,
  type CanvasRound,
  type Phase,
} from '../../../../shared/canvas/round.ts';
import { sizingFor } from '../../../../shared/canvas/sizing.ts';
import { strokesIn } from '../../../../shared/canvas/strokes.ts';
import { FULL_MEMBERS_MAX } from '../../../../shared/canvas/class-size.ts';
import type { Simulation } from '../../../../shared/engine/api.ts';
import { canvasQuestion } from '../../../../shared/teaching/guidance/canvas-question.ts';
import type { CanvasCue } from '../../../../shared/wire/canvas.ts';
import type { Refusal } from '../../../../shared/wire/refusals.ts';
import { isCanvas } from '../../../../shared/workloads/canvas.ts';
import type { RequestResult } from '../../../clusters/recording/request-result.ts';
import type { CurrentAct } from '../../acts/current-act.ts';
import { paintingGroups } from '../../seating/painting-groups.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';
import type { GuideQuestions } from '../guide-questions.ts';
import type { Polls } from '../polls.ts';
import {
  CATCHING_UP,
  NOTHING_TO_MERGE,
  NOT_REVEALED,
  NO_MAJORITY_VOTE,
  OTHER_ACT,
  OTHER_PICTURE,
  ROUND_NOT_PLAYED,
  STILL_PARTITIONED,
} from './refusals.ts';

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

/** The next state, or why there is none. */
type Transition = (round: CanvasRound) => CanvasRound | Refusal;

/** Owns the phase of a class's canvas. Asynchronous methods throw StoreError. */
export class CanvasRounds {
  readonly #deps: CanvasRoundDeps;
  /** The picture whose prediction has been dealt with. */
  #askedFor: number | null = null;

  constructor(deps: CanvasRoundDeps) {
    this.#deps = deps;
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

  get isPredictionShown(): boolean {
    return this.#deps.stored.questions.shown?.asked.question.topic?.kind === 'canvas';
  }

  /** `picture`: the one that the teacher saw, so that a repeated cue has no further effect. */
  async move(move: RoundMove, picture: number): Promise<RequestResult<object>> {
    const { guide, polls, stored } = this.#deps;
    const before = this.current;
    const startsPicture = move === 'clear' || move === 'predict' || move === 'drop-out';
    if (startsPicture) await guide.settle();
    const result = await this.#change((round) => {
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
    await this.#change((round) =>
      round.picture.number === picture && round.phase === 'drop-out'
        ? { ...this.#nextPicture(round, 'drop-out'), isHidden: round.isHidden }
        : round,
    );
  }

  async markRestarted(): Promise<void> {
    await this.#change(({ needsRestart: _, ...round }) => round);
  }

  /** Brings the round in line with the network, however it was cut or healed, and asks a prediction that is due. */
  async reconcile(): Promise<void> {
    const round = this.current;
    if (round === null) return;
    const { stored, act, polls } = this.#deps;
    if (this.#afterNetwork(round) !== stored.history.current.canvas)
      await this.#change((now) => this.#afterNetwork(now));
    const { phase, picture } = this.current ?? LOBBY;
    if (phase !== 'predict' || this.#askedFor === picture.number || stored.roster.size === 0) return;
    const question = canvasQuestion(act.first.cluster.sequencer.simulation, picture.number);
    if (question !== null) await polls.ask(question, `canvas-prediction-${picture.number}`);
    this.#askedFor = picture.number;
    // The teacher may have cut while the question was being stored.
    if (this.#isCut && this.isPredictionShown) await polls.close();
  }

  get #simulations(): Simulation[] {
    return this.#deps.act.clusters.map(({ sequencer }) => sequencer.simulation);
  }

  get #isCut(): boolean {
    return this.#simulations.some(({ world }) => hasCut(world));
  }

  /** A class waits in the lobby once, and warms up unless it has just painted. */
  #opening(): CanvasRound {
    const earlier = this.#deps.stored.history.all.slice(0, -1).map(({ canvas }) => canvas);
    if (earlier.length === 0) return LOBBY;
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
      hasPainted ? 'predict' : 'warm-up',
    );
  }

  /** Begins a blank picture, and remembers what is left to do about the old one. */
  #nextPicture(round: CanvasRound, phase: Phase): CanvasRound {
    const { picture, isHidden, hiddenPictures = [] } = round;
    return {
      ...this.#newPicture(round, phase),
      ...(isHidden && { hiddenPictures: [...hiddenPictures, picture.number].slice(-HIDDEN_PICTURES_MAX) }),
      ...(round.phase === 'drop-out' && phase !== 'drop-out' && { needsRestart: true }),
    };
  }

  #newPicture(round: CanvasRound, phase: Phase): CanvasRound {
    const { act, stored } = this.#deps;
    const groups = paintingGroups(act.first.cluster, stored.roster, round.hasBots);
    return withNewPicture(round, phase, sizingFor(groups));
  }

  #afterNetwork(round: CanvasRound): CanvasRound {
    const { phase } = round;
    if (!this.#isCut) return phase === 'paint' ? { ...round, phase: 'catch-up' } : round;
    const isSecondTry = phase === 'reveal' && this.#isBlank(round);
    if (phase === 'lobby' || phase === 'warm-up' || phase === 'drop-out' || isSecondTry)
      return this.#nextPicture(round, 'paint');
    return phase === 'predict' || phase === 'catch-up' ? { ...round, phase: 'paint' } : round;
  }

  #isBlank({ picture }: CanvasRound): boolean {
    return this.#simulations.every(({ world }) => strokesIn(world.operations, picture).length === 0);
  }

  #afterMove(round: CanvasRound, move: RoundMove): ReturnType<Transition> {
    const { phase, picture } = round;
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
      case 'clear':
        if (this.#isCut) return this.#nextPicture(round, 'paint');
        return this.#nextPicture(round, phase === 'drop-out' ? phase : 'warm-up');
      case 'predict':
        return this.#isCut ? STILL_PARTITIONED : this.#nextPicture(round, move);
      case 'drop-out':
        if (phase === move) return round;
        if (!this.#simulations.every(allowsDropOut)) return NO_MAJORITY_VOTE;
        return this.#isCut ? STILL_PARTITIONED : this.#nextPicture(round, move);
      case 'reveal':
        if (isRevealed(phase)) return round;
        if (this.#afterNetwork(round).phase !== 'catch-up') return ROUND_NOT_PLAYED;
        return this.#simulations.some((one) => catchUpOf(one, assess(one), picture).state === 'running')
          ? CATCHING_UP
          : { ...round, phase: move };
      case 'merge':
      case 'auto-merge':
      case 'compare':
        if (isMerging(move) && !this.#simulations.some(({ plan }) => plan.system.canMerge === true))
          return NOTHING_TO_MERGE;
        return isRevealed(phase) ? { ...round, phase: move } : NOT_REVEALED;
    }
  }

  /** Runs inside the file's write queue, so whatever is acknowledged is also stored. */
  async #change(transition: Transition): Promise<RequestResult<object>> {
    const { id } = this.#deps.act.first.cluster;
    let result: RequestResult<object> = { ok: true };
    await this.#deps.stored.history.changeCurrent(({ canvas, clusters }) => {
      const next = clusters.includes(id) ? transition(canvas ?? this.#opening()) : OTHER_ACT;
      if (!('ok' in next)) return { canvas: next };
      result = next;
      return {};
    });
    return result;
  }
}
