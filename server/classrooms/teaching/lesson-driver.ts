import { instructorRef } from '../../../shared/classroom/requesters.ts';
import type { Lesson } from '../../../shared/teaching/lesson.ts';
import { pointsOf, type Point, type Scene } from '../../../shared/teaching/points.ts';
import { questionOf } from '../../../shared/teaching/scripted-runs.ts';
import type { ServerPayload } from '../../../shared/wire/events.ts';
import { sleep, type Clock } from '../../clock.ts';
import type { Cluster } from '../../clusters/cluster.ts';
import { refusal, type Answer } from '../../clusters/recording/answer.ts';
import { newSecret } from '../../secrets.ts';
import { Cards } from './cards.ts';
import type { Part } from '../acts/seated-cluster.ts';
import type { People } from '../state/people.ts';
import type { Questions } from './questions.ts';

/** Time in which nobody has to click passes within about so long, real milliseconds, and at most this fast. */
const WAIT_MS = 3000;
const PACE_MAX = 10_000;
/** So long people have for a card before a bot asks it. */
const PATIENCE_MS = 30_000;
const LOOK_EVERY_MS = 50;

/**
 * A lesson that is given to a class: each of its points happens at one press, in every cluster at the same virtual
 * times as when it was tried. Time stands while somebody has to ask something, so that a slow reader changes nothing.
 */
export class LessonRun {
  readonly cards: Cards;
  readonly #people: People;
  readonly #present: () => readonly Part[];
  readonly #questions: Questions;
  readonly #clock: Clock;
  readonly #onChange: () => void;
  /** How many happenings of the point are done; null when nothing is going on. */
  #done: number | null = null;
  #closed = false;

  constructor(parts: {
    people: People;
    present: () => readonly Part[];
    questions: Questions;
    clock: Clock;
    onChange: () => void;
  }) {
    this.#people = parts.people;
    this.#present = parts.present;
    this.#questions = parts.questions;
    this.#clock = parts.clock;
    this.#onChange = parts.onChange;
    this.cards = new Cards(parts.present, parts.onChange);
  }

  /** Begins a point, from 0. Asked again while it is going on, it goes on without those who have not clicked. */
  async begin(number: number): Promise<Answer<object>> {
    const given = this.#people.lesson;
    if (given === null) return refusal('refused', 'no lesson is given');
    if (this.#done !== null) {
      this.cards.makeUp();
      return { ok: true };
    }
    if (number === given.point) return { ok: true };
    const point = pointsOf(given.lesson)[number];
    if (point === undefined) return refusal('refused', `point: the lesson has no point ${number}`);
    // Two presses may come before the first is written down, and a scene must not be played twice.
    this.#done = 0;
    try {
      if (!('happenings' in point)) return await this.#turnToQuestion(point.kind, number, given.lesson);
      await this.#questions.close();
      await this.#people.beginPoint(number);
    } catch (error) {
      this.#rest();
      throw error;
    }
    void this.#play(point, startOf(given.lesson, number)).finally(() => this.#rest());
    return { ok: true };
  }

  /** What cannot be written down has not begun: the same press does it again. */
  async #turnToQuestion(kind: 'ask' | 'grade', number: number, lesson: Lesson): Promise<Answer<object>> {
    const answer =
      kind === 'ask'
        ? await this.#questions.ask(questionOf(lesson), newSecret(16))
        : await this.#questions.grade(lesson);
    if (answer.ok) await this.#people.beginPoint(number);
    this.#rest();
    return answer;
  }

  #rest(): void {
    this.#done = null;
    this.#onChange();
  }

  close(): void {
    this.#closed = true;
    this.cards.makeUp();
  }

  get news(): ServerPayload<'lesson'> {
    const given = this.#people.lesson;
    if (given === null) return { lesson: null };
    const { id, minutes, words } = given.lesson;
    return {
      lesson: {
        id,
        minutes,
        words,
        points: pointsOf(given.lesson).map((point) => ({ kind: point.kind, happenings: toldOf(point) })),
        point: given.point,
        done: this.#done,
        waitsFor: this.cards.dealt.map(({ person, node, request }) => {
          return { name: this.#people.nameOf(person) ?? '', node, request };
        }),
      },
    };
  }

  /** `from`: virtual time of the script at which the point begins. */
  async #play({ happenings, until }: Scene, from: number): Promise<void> {
    const clusters = this.#present().map(({ cluster }) => ({
      cluster,
      offset: cluster.sequencer.fold.now - from,
    }));
    for (const { at, command, card } of happenings) {
      await this.#pass(clusters, at);
      // The next act has begun: its clusters play something else.
      if (this.#closed || !this.#present().some(({ cluster }) => cluster === clusters[0]?.cluster)) return;
      if (card !== null && command.kind === 'operate') await this.#deal(command.node, card);
      else
        await Promise.allSettled(
          clusters.map(({ cluster }) => cluster.ask(command, instructorRef(newSecret(16)), false)),
        );
      this.#done = (this.#done ?? 0) + 1;
      this.#onChange();
    }
    await this.#pass(clusters, until);
    for (const { cluster } of clusters) cluster.passUntil(null);
  }

  async #deal(node: string, request: Parameters<Cards['deal']>[1]): Promise<void> {
    const cancel = this.#clock.after(PATIENCE_MS, () => this.cards.makeUp());
    await this.cards.deal(node, request);
    cancel();
  }

  /** Lets time pass in every cluster up to a moment of the script, faster where it is far. */
  async #pass(clusters: readonly { cluster: Cluster; offset: number }[], at: number): Promise<void> {
    const left = () =>
      Math.max(0, ...clusters.map(({ cluster, offset }) => at + offset - cluster.sequencer.fold.now));
    const before = clusters[0]?.cluster.sequencer.fold.class.pacePerMille ?? 1000;
    const perMille = Math.min(PACE_MAX, Math.ceil((1000 * left()) / WAIT_MS));
    const isFar = perMille > before;
    for (const { cluster, offset } of clusters) cluster.passUntil(at + offset);
    if (isFar) await this.#setPace(clusters, perMille);
    while (left() > 0 && !this.#closed && clusters.some(({ cluster }) => !cluster.ended)) {
      await sleep(this.#clock, LOOK_EVERY_MS);
    }
    if (isFar) await this.#setPace(clusters, before);
  }

  async #setPace(clusters: readonly { cluster: Cluster }[], perMille: number): Promise<void> {
    const pace = { kind: 'pace', perMille } as const;
    await Promise.allSettled(clusters.map(({ cluster }) => cluster.ask(pace, newSecret(16), false)));
  }
}

/** Virtual time of the script at which a point begins: where the one before it has ended. */
function startOf(lesson: Lesson, number: number): number {
  return pointsOf(lesson)
    .slice(0, number)
    .reduce((at, point) => ('until' in point ? point.until : at), 0);
}

function toldOf(point: Point) {
  if (!('happenings' in point)) return [];
  return point.happenings.map(({ at, command, card }) => ({ at, command, isCard: card !== null }));
}
