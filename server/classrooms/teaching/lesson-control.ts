import { unreachable } from '#shared/base/assert.ts';
import type { NodeId, OperationRequest } from '#shared/sim/operation.ts';
import { cardRef, isLessonRef } from '#shared/teaching/progress/cluster-progress.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { findLanguage } from '#shared/text/match-language.ts';
import { builtInLanguageFor } from '#shared/text/scope.ts';
import type { LessonLanguageCue, SlideCue, WhatIfCue } from '#shared/wire/slides.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import { newSecret } from '#server/base/secrets.ts';
import type { Acts, NextAct } from '../acts/acts.ts';
import { clusterOfLesson } from '../setup/setup-lesson.ts';
import type { ActHistory } from '../state/act-history.ts';
import { LessonDriver, type DriverDeps } from './lesson-driver.ts';

/** Presses that may wait for a stalled store. */
const QUEUE_MAX = 20;
const OK = { ok: true } as const;
const LOBBY_OVER = refusal(
  'refused',
  'the lesson is no longer in its lobby: restart it with `language` instead',
  'stale-press',
);

export interface LessonControlDeps extends Omit<DriverDeps, 'act'> {
  readonly history: ActHistory;
  readonly acts: Acts;
  readonly clusters: () => readonly Cluster[];
}

/** Takes the teacher's presses one at a time, and the students' cards. It has a driver while the act has a lesson. */
export class LessonControl {
  readonly #deps: LessonControlDeps;
  #driver: LessonDriver | null = null;
  #queue: Promise<unknown> = Promise.resolve();
  #queued = 0;
  /** The act whose lobby an earlier driver found used. A new driver knows that only once it has read the recordings. */
  #actWithUsedLobby: number | null = null;

  constructor(deps: LessonControlDeps) {
    this.#deps = deps;
  }

  get driver(): LessonDriver | null {
    return this.#driver;
  }

  /** To be called when the classroom has opened and whenever an act has begun, before any time passes. */
  start(): void {
    const { progress, history, clusters } = this.#deps;
    this.stop();
    const { position } = progress;
    this.#driver =
      position === null
        ? null
        : new LessonDriver(position, clusters(), { ...this.#deps, act: history.number });
  }

  stop(): void {
    this.#driver?.stop();
  }

  /** Begins a lesson as the next act. Throws StoreError. */
  give(
    lesson: Lesson,
    ref: string,
    options: Pick<NextAct, 'unchecked' | 'keepsSeats' | 'item'>,
  ): Promise<RequestResult<object>> {
    const { form, commands } = clusterOfLesson(lesson);
    return this.#deps.acts.start({ forms: [form], overflow: 'grow', lesson, commands, ...options }, ref);
  }

  /** Throws StoreError and Cancelled. */
  press(cue: SlideCue, ref: string): Promise<RequestResult<object>> {
    return this.#inTurn(async () => {
      const driver = this.#driver;
      // The press was meant for a slide that is gone: a double click, a retry, or a second console.
      if (driver?.act !== cue.act) return OK;
      const isCurrent = driver.position.shown === cue.from;
      switch (cue.move) {
        case 'restart': {
          const translated =
            cue.language === undefined ? null : await driver.languages.lessonIn(cue.language);
          return this.give(translated ?? driver.plan.lesson, ref, { unchecked: driver.position.unchecked });
        }
        case 'free-play': {
          const { form, commands } = clusterOfLesson(driver.plan.lesson);
          return this.#deps.acts.start({ forms: [form], overflow: 'grow', commands }, ref);
        }
        case 'next':
          if (isCurrent && cue.branch !== undefined) return this.#playBranch(driver, cue.branch);
          if (isCurrent) await (await this.#leaveLobby(driver)).next();
          return OK;
        case 'back':
          if (isCurrent) await driver.back();
          return OK;
        case 'return':
          if (isCurrent) await driver.returnToReached();
          return OK;
        case 'skip-cards':
          if (isCurrent) driver.skipCards();
          return OK;
        case 'play-again':
          if (isCurrent) driver.playAgain();
          return OK;
        case 'step-forward':
        case 'step-back':
          if (isCurrent) driver.stepMotion(cue.move === 'step-forward' ? 1 : -1);
          return OK;
        case 'vote-again':
          await driver.voteAgain();
          return OK;
        default:
          return unreachable(cue.move);
      }
    });
  }

  /** Nothing has been asked in the lobby, so the lesson's words can change in the same act. Throws StoreError. */
  chooseLanguage({ act, language }: LessonLanguageCue): Promise<RequestResult<object>> {
    return this.#inTurn(async () => {
      const { history } = this.#deps;
      const driver = this.#driver;
      if (driver?.act !== act || driver.position.reached > 0) return LOBBY_OVER;
      const lesson = await driver.languages.lessonIn(language);
      if (lesson === null)
        return refusal('refused', `language: this lesson has only ${driver.languages.offered.join(', ')}`);
      const pageLanguage = builtInLanguageFor(language)?.tag ?? findLanguage(language, [SOURCE_LANGUAGE]);
      const choice = {
        lessonLanguage: language,
        ...(pageLanguage !== undefined && { language: pageLanguage }),
      };
      await history.translateLobby(act, lesson, choice);
      // Another lesson may have been started meanwhile.
      if (driver.isStopped || history.number !== act) return LOBBY_OVER;
      if (driver.isLobbyTouched) this.#actWithUsedLobby = act;
      if (lesson !== driver.plan.lesson) this.start();
      return OK;
    });
  }

  /** Like a press, it does nothing if it was meant for a slide that is gone. */
  whatIf({ act, from, steps }: WhatIfCue): Promise<RequestResult<object>> {
    return this.#inTurn(() => {
      const driver = this.#driver;
      if (driver?.act === act && driver.position.shown === from) driver.whatIf = steps;
      return Promise.resolve(OK);
    });
  }

  /** Queues a move other than a press, and leaves the lobby first. Throws StoreError and Cancelled. */
  navigate(move: (driver: LessonDriver) => Promise<RequestResult<object>>): Promise<RequestResult<object>> {
    return this.#inTurn(async () => {
      if (this.#driver === null) return refusal('refused', 'no lesson is in progress');
      return move(await this.#leaveLobby(this.#driver));
    });
  }

  /** A student's request. If it is their card it completes the card; anything else is accepted as an extra request. */
  async operate(
    cluster: Cluster,
    node: NodeId,
    ref: string,
    request: OperationRequest,
  ): ReturnType<Cluster['operate']> {
    const send = (): ReturnType<Cluster['operate']> => cluster.operate(node, ref, request);
    if (cluster.sequencer.knows(ref)) return send();
    const player = this.#driver?.playerOf(cluster.id) ?? null;
    const card = player?.cardAt(node, request) ?? null;
    const isOwnRef = card !== null && ref === cardRef(this.#deps.history.number, card.step);
    const played = card === null || (isLessonRef(ref) && !isOwnRef) ? null : player?.playCard(card, send);
    if (played !== null && played !== undefined) return played;
    return card === null && !isLessonRef(ref)
      ? send()
      : refusal('refused', 'ref: this card has already been played');
  }

  async #playBranch(driver: LessonDriver, option: number): Promise<RequestResult<object>> {
    if (driver.fork?.branches[option] === undefined)
      return refusal('refused', 'branch: this slide has no such option');
    await driver.playBranch(option);
    return OK;
  }

  /** What happened in the lobby must not count: clusters that were used there are replaced by fresh ones. So are uneven teams. */
  async #leaveLobby(driver: LessonDriver): Promise<LessonDriver> {
    const isUneven = driver.position.reached === 0 && driver.plan.isByHand && this.#areTeamsUneven();
    const isUsed = driver.isLobbyTouched || this.#actWithUsedLobby === driver.act;
    const { lesson, unchecked } = driver.position;
    if (isUsed || isUneven) await this.give(lesson, newSecret(16), { unchecked, keepsSeats: !isUneven });
    return this.#driver ?? driver;
  }

  /** Students fill one cluster after another as they join, which can leave the last one alone among bots. */
  #areTeamsUneven(): boolean {
    const { roster, clusters } = this.#deps;
    const sizes = clusters().map(
      ({ id, sequencer }) => sequencer.simulation.header.nodes.flatMap((node) => roster.at(id, node)).length,
    );
    return Math.max(...sizes) - Math.min(...sizes) > 1;
  }

  async #inTurn(task: () => Promise<RequestResult<object>>): Promise<RequestResult<object>> {
    if (this.#queued >= QUEUE_MAX)
      return refusal('too-fast', 'earlier actions are still being saved: try again in a moment');
    this.#queued++;
    const done = this.#queue.then(task);
    this.#queue = done.catch(() => undefined);
    try {
      return await done;
    } finally {
      this.#queued--;
    }
  }
}
