import type { ServerPayload } from '../../../shared/wire/events.ts';
import type { Connection, PersonId } from '../../clusters/seats/audience.ts';
import type { Entrance } from '../acts/entrance.ts';
import type { LessonRun } from '../teaching/lesson-driver.ts';
import type { Onlookers } from './onlookers.ts';
import type { ClassroomParts, Part } from '../acts/seated-cluster.ts';
import type { People } from '../state/people.ts';
import type { Questions } from '../teaching/questions.ts';
import { Tallies } from '../acts/tallies.ts';

const EVERY_MS = 250;

export interface NewsParts {
  readonly people: People;
  readonly onlookers: Onlookers;
  readonly entrance: Entrance;
  readonly questions: Questions;
  readonly lesson: LessonRun;
  readonly world: Pick<ClassroomParts, 'clock' | 'serverName' | 'killServer'>;
  /** The clusters that are played now. */
  readonly present: () => readonly Part[];
  /** The clusters that the instructor has chosen for the wall. */
  readonly wall: () => readonly string[];
}

/** What people are told of all that their classroom plays: screens of every cluster, students of their own place. */
export class News {
  readonly #parts: NewsParts;
  readonly #tallies: Tallies;
  readonly #told = new WeakMap<Connection, Map<string, string>>();
  #sentAt = -Infinity;

  constructor(parts: NewsParts) {
    this.#parts = parts;
    this.#tallies = new Tallies(parts.people, parts.world.clock);
  }

  /** To be called often. */
  tick(now: number): void {
    const present = this.#parts.present();
    if (this.#parts.onlookers.size > 0) this.#tallies.refresh(present);
    if (now - this.#sentAt >= EVERY_MS) this.send();
  }

  /** Tells everybody for whom something is new. */
  send(): void {
    const { world, onlookers, people, present } = this.#parts;
    this.#sentAt = world.clock.now();
    this.#tallies.keep(present());
    const crowds = this.#crowds();
    if (onlookers.size > 0) {
      const news = this.#news();
      const sharing = this.#sharing(crowds);
      const lesson = this.#parts.lesson.news;
      const questions = {
        instructor: this.#parts.questions.newsFor(true),
        screen: this.#parts.questions.newsFor(false),
      };
      const name = world.serverName();
      onlookers.tell((connection, role, part) => {
        if (name !== null) this.#tell(connection, 'owner', { name, killable: world.killServer !== null });
        this.#tell(connection, 'classroom', {
          ...news,
          looksAt: part.cluster.id,
          sharing: role === 'instructor' ? sharing : [],
        });
        this.#tellQuestion(connection, questions[role]);
        if (role === 'instructor') this.#tellLesson(connection, lesson);
      });
    }
    for (const part of present()) {
      part.cluster.seats.tell(({ person, connection }) => {
        this.#tell(connection, 'part', this.#placeOf(person, crowds.get(keyOf(people, person)) ?? 1));
        this.#tellQuestion(connection, this.#parts.questions.newsOf(person));
        this.#tellCard(person, connection);
      });
    }
  }

  /** Tells a student where they are, before they are shown it. */
  greet(person: PersonId, connection: Connection): void {
    const { people } = this.#parts;
    const place = people.placeOf(person);
    // Everybody joins at once, so nothing is counted here that concerns others.
    const crowd = place === null ? 1 : people.at(place.cluster, place.node).length;
    this.#tell(connection, 'part', this.#placeOf(person, crowd));
    this.#tellQuestion(connection, this.#parts.questions.newsOf(person));
  }

  #tell<E extends 'owner' | 'classroom' | 'part' | 'question' | 'card' | 'lesson'>(
    connection: Connection,
    event: E,
    news: ServerPayload<E>,
  ): void {
    const text = JSON.stringify(news);
    const told = this.#told.get(connection) ?? new Map<string, string>();
    if (told.get(event) === text) return;
    this.#told.set(connection, told.set(event, text));
    connection.send(event, news);
  }

  /** Whoever was never told of a question is not told that there is none. */
  #tellQuestion(connection: Connection, news: ServerPayload<'question'>): void {
    if (news.question === null && this.#told.get(connection)?.has('question') !== true) return;
    this.#tell(connection, 'question', news);
  }

  /** As with questions: only a console that had a lesson hears that there is none any more. */
  #tellLesson(connection: Connection, news: ServerPayload<'lesson'>): void {
    if (news.lesson === null && this.#told.get(connection)?.has('lesson') !== true) return;
    this.#tell(connection, 'lesson', news);
  }

  #tellCard(person: PersonId, connection: Connection): void {
    const request = this.#parts.lesson.cards.of(person)?.request ?? null;
    if (request === null && this.#told.get(connection)?.has('card') !== true) return;
    this.#tell(connection, 'card', { request });
  }

  #news(): Omit<ServerPayload<'classroom'>, 'looksAt' | 'sharing'> {
    const { people, entrance, present, wall } = this.#parts;
    const parts = present();
    return {
      act: people.played.acts.length,
      overflow: people.played.act.overflow,
      clusters: parts.map((part) => this.#tallies.newsOf(part)),
      wall: [...wall()],
      students: people.all.length,
      waiting: entrance.waiting,
      past: people.played.results.map((results) => [...results]),
      ended: parts.every(({ cluster }) => cluster.ended),
    };
  }

  /** How many sit at each node of each cluster. */
  #crowds(): ReadonlyMap<string, number> {
    const crowds = new Map<string, number>();
    const { people } = this.#parts;
    for (const person of people.all) {
      const key = keyOf(people, person);
      crowds.set(key, (crowds.get(key) ?? 0) + 1);
    }
    return crowds;
  }

  #sharing(crowds: ReadonlyMap<string, number>): ServerPayload<'classroom'>['sharing'] {
    const { people } = this.#parts;
    return people.all.flatMap((person) => {
      const place = people.placeOf(person);
      if (place === null || (crowds.get(keyOf(people, person)) ?? 0) < 2) return [];
      return [{ person, name: people.nameOf(person) ?? '', ...place }];
    });
  }

  /** `crowd`: how many sit at the person's node. */
  #placeOf(person: PersonId, crowd: number): ServerPayload<'part'> {
    const { people } = this.#parts;
    const { clusters } = people.played.act;
    const cluster = clusters.indexOf(people.placeOf(person)?.cluster ?? '') + 1;
    return { act: people.played.acts.length, cluster, clusters: clusters.length, sharing: crowd - 1 };
  }
}

function keyOf(people: People, person: PersonId): string {
  const place = people.placeOf(person);
  return `${place?.cluster} ${place?.node}`;
}
