import type { Cue } from '../../shared/wire/classroom.ts';
import type { InstructorCommand } from '../../shared/wire/watch.ts';
import type { Cluster } from '../clusters/cluster.ts';
import type { Opened } from '../clusters/opening.ts';
import { refusal, type Answer } from '../clusters/recording/answer.ts';
import type { Connection, GoneReason, PersonId } from '../clusters/seats/audience.ts';
import type { Resume } from '../clusters/seats/seats.ts';
import { Acts } from './acts/acts.ts';
import { Consoles } from './views/consoles.ts';
import { Entrance, type Joined } from './acts/entrance.ts';
import { Goals } from './teaching/goals.ts';
import { Grader } from './teaching/grader.ts';
import { LessonRun } from './teaching/lesson-driver.ts';
import { News } from './views/news.ts';
import { openingOf } from './setup/opening-lesson.ts';
import { Onlookers, type OnlookerRole } from './views/onlookers.ts';
import type { ClassroomParts, Part } from './acts/seated-cluster.ts';
import type { People } from './state/people.ts';
import { Present } from './acts/current-act.ts';
import { Questions } from './teaching/questions.ts';

/** One live class: its people, its code, and all that they play. */
export class Classroom {
  readonly people: People;
  readonly present: Present;
  readonly questions: Questions;
  readonly lesson: LessonRun;
  readonly #onlookers = new Onlookers();
  readonly #acts: Acts;
  readonly #entrance: Entrance;
  readonly #consoles: Consoles;
  readonly #news: News;
  readonly #nodesMax: number;
  /** The clusters that the instructor has chosen for the wall; none: all of them. */
  #wall: readonly string[] = [];

  /** Ends the server that has the class; null where instructors may not. */
  readonly killServer: ClassroomParts['killServer'];

  /** `opened`: the clusters that are played now, in their order. */
  constructor(people: People, opened: readonly Opened[], world: ClassroomParts) {
    this.killServer = world.killServer;
    this.people = people;
    const { clock, store, nodesMax } = world;
    this.#nodesMax = nodesMax;
    const parts = () => this.present.parts;
    this.#acts = new Acts({
      people,
      store,
      clock,
      nodesMax,
      present: parts,
      onBegin: (next) => this.#goOver(next),
      onGrow: (one) => this.present.add(one),
    });
    const entrance = (this.#entrance = new Entrance(people, this.#acts, parts));
    this.#consoles = new Consoles(people, this.#onlookers, clock);
    const wall = () => this.#wall;
    const grader = new Grader(store, clock);
    const questions = (this.questions = new Questions(people, parts, grader));
    const onChange = () => this.#news.send();
    const goals = new Goals({ people, present: parts, grader, clock, onReach: onChange });
    const lesson = (this.lesson = new LessonRun({ people, present: parts, questions, clock, onChange }));
    const onlookers = this.#onlookers;
    this.#news = new News({ people, onlookers, entrance, questions, lesson, world, present: parts, wall });
    this.present = new Present(people, opened, world, {
      isAttended: () => this.connected > 0,
      isInstructorHere: () => this.#onlookers.instructors > 0,
      openedAt: () => this.#consoles.openedAt,
      ended: () => this.#clusterEnded(),
      ticked: (now) => {
        this.#news.tick(now);
        goals.tick(now);
      },
    });
  }

  get id(): string {
    return this.people.id;
  }

  get code(): string {
    return this.people.code;
  }

  get clusters(): readonly Cluster[] {
    return this.present.clusters;
  }

  /** The first of them, for programs that know of one alone. */
  get cluster(): Cluster {
    return this.present.first.cluster;
  }

  get ended(): boolean {
    return this.present.ended;
  }

  /** Whether every node has its student. */
  get full(): boolean {
    return this.clusters.every(({ ended, full }) => ended || full);
  }

  /** How many people may come at once: a node for each, or as many as the server takes where others find a place. */
  get crowdMax(): number {
    const nodes = this.clusters.reduce((sum, { size }) => sum + size, 0);
    return this.people.played.act.overflow === 'refuse' ? nodes : Math.max(nodes, this.#nodesMax);
  }

  /** The newest engine that runs a cluster here. */
  get engine(): number {
    return Math.max(...this.clusters.map(({ sequencer }) => sequencer.fold.header.engine));
  }

  get connected(): number {
    return this.clusters.reduce((sum, { connected }) => sum + connected, 0);
  }

  get studentsConnected(): number {
    return this.clusters.reduce((sum, { seats }) => sum + seats.connected, 0);
  }

  /** How long nobody has been here, real milliseconds. */
  get idleMs(): number {
    return Math.min(...this.clusters.map(({ idleMs }) => idleMs));
  }

  /** A browser comes back that has proved whose it is. */
  attachStudent(person: PersonId, connection: Connection, resume: Resume): void {
    const seat = this.present.seatOf(person);
    // It was taken away since the browser said hello: the next attempt hears that.
    if (seat === null) return connection.sendAway('draining', 0);
    this.#news.greet(person, connection);
    seat.part.attach(person, seat.node, connection, resume);
    this.present.wake();
  }

  /** `cluster`: the recording of the one to look at; null for whichever the wall shows first. */
  attachScreen(connection: Connection, cluster: string | null): void {
    this.#watch(connection, 'screen', cluster);
  }

  /** `secret`: the one that the console has shown. `address`: where it was opened, if that is known. */
  attachConsole(
    connection: Connection,
    secret: string,
    cluster: string | null,
    address: string | null,
  ): void {
    this.#consoles.arrive(connection, address);
    this.#watch(connection, 'instructor', cluster);
    this.#consoles.attach(connection, secret);
  }

  detach(connection: Connection, person: PersonId | null): void {
    this.#consoles.leave(connection);
    if (this.#onlookers.partOf(connection) !== null) return this.#onlookers.detach(connection);
    const seat = person === null ? null : this.present.seatOf(person);
    (seat?.part ?? this.present.first).detach(connection, person);
  }

  async join(connection: Connection, ref: string, name: string | null): Promise<Joined> {
    this.present.wake();
    const joined = await this.#entrance.join(connection, ref, name);
    if (!joined.ok) return joined;
    this.#news.greet(joined.person, connection);
    this.present.seatOf(joined.person)?.part.cluster.showing.greet(joined.node, connection);
    return joined;
  }

  /** Whoever a token leads back to, where they have a seat. */
  find(token: string): PersonId | null {
    const person = this.people.find(token);
    return person === null || this.present.seatOf(person) === null ? null : person;
  }

  /** Where somebody sits whose seat this very connection stands for; null when it does not any more. */
  seatOf(person: PersonId, connection: Connection): ReturnType<Present['seatOf']> {
    const seat = this.present.seatOf(person);
    return seat?.part.cluster.seats.holds(person, connection) === true ? seat : null;
  }

  /** The cluster that a console or wall looks at, with its people. */
  partAt(connection: Connection): Part {
    return this.#onlookers.partOf(connection) ?? this.present.first;
  }

  /** Has a console or wall look at another cluster. */
  look(connection: Connection, cluster: string | null): Answer<object> {
    if (cluster !== null && this.present.find(cluster) === null)
      return refusal('refused', `cluster: ${cluster} is not played now`);
    this.#onlookers.look(connection, this.#shownTo(cluster), cluster);
    this.#news.send();
    return { ok: true };
  }

  /** Throws StoreError. */
  async cue(cue: Cue, ref: string): Promise<Answer<object>> {
    if (this.ended) return refusal('ended', 'the classroom has ended');
    const answer = await this.#carryOut(cue, ref);
    this.#news.send();
    return answer;
  }

  /** Gives the same people a lesson, as the next act. Throws StoreError, OpeningError. */
  async giveLesson(given: unknown, ref: string): Promise<Answer<object>> {
    if (this.ended) return refusal('ended', 'the classroom has ended');
    const { form, overflow, ...lesson } = openingOf(given);
    return this.#acts.begin({ forms: [form], overflow, ...lesson }, ref);
  }

  /** Gives a command to every cluster. Refused when none takes it. Throws OutcomeUnknown. */
  async everywhere(
    command: InstructorCommand,
    ref: string,
  ): Promise<Answer<{ refused: { cluster: string; message: string }[] }>> {
    const answers = await Promise.all(this.clusters.map((cluster) => cluster.ask(command, ref, true)));
    const refused = answers.flatMap((answer, i) => {
      return answer.ok ? [] : [{ cluster: this.clusters[i]?.id ?? '', message: answer.message }];
    });
    const [first] = answers;
    return first?.ok === false && refused.length === answers.length ? first : { ok: true, refused };
  }

  /** A new secret. Once somebody has come in with it, consoles that have another lose their rights. */
  rotate(asking: Connection): Promise<string> {
    return this.#consoles.rotate(asking);
  }

  sendAllAway(reason: GoneReason, retryAfterMs: () => number | undefined): void {
    for (const cluster of this.clusters) cluster.sendAllAway(reason, retryAfterMs);
  }

  /** Writes down everything and lets go of the recordings. */
  async close(): Promise<void> {
    while (this.#acts.isChanging) await this.#acts.settled();
    this.#consoles.close();
    this.lesson.close();
    try {
      await this.present.close();
    } finally {
      await this.people.close();
    }
  }

  async #carryOut(cue: Cue, ref: string): Promise<Answer<object>> {
    switch (cue.kind) {
      case 'act':
        return this.#acts.begin(cue, ref);
      case 'overflow':
        await this.people.played.change(() => ({ overflow: cue.overflow }));
        return { ok: true };
      case 'wall':
        this.#wall = cue.clusters;
        this.#onlookers.lead((chosen) => this.#shownTo(chosen));
        return { ok: true };
      case 'ask':
        return this.questions.ask(cue.question, ref);
      case 'slide':
        return refusal('refused', 'kind: this server has no slides');
      case 'point':
        return this.lesson.begin(cue.point);
      default:
        return this.questions[cue.kind]();
    }
  }

  /** The next act is on the disk. */
  #goOver(opened: readonly Opened[]): void {
    this.#wall = [];
    this.present.replace(opened, (person, connection) => this.#news.greet(person, connection));
    // Nobody may do in this act what a lesson wanted in the one before.
    this.lesson.cards.makeUp();
    this.#onlookers.lead((chosen) => this.#shownTo(chosen));
    this.#news.send();
  }

  /** The class has ended when no cluster goes on. Until then students of one that has go on looking at their node. */
  #clusterEnded(): void {
    if (!this.ended) return;
    this.#news.send();
    for (const { seats } of this.clusters) seats.tell(({ connection }) => connection.sendAway('ended'));
    this.present.conclude();
  }

  /** The cluster that somebody has chosen; else the one that the wall shows first. */
  #shownTo(chosen: string | null): Part {
    return this.present.find(chosen) ?? this.present.find(this.#wall[0]) ?? this.present.first;
  }

  #watch(connection: Connection, role: OnlookerRole, cluster: string | null): void {
    this.#onlookers.attach(connection, role, this.#shownTo(cluster), cluster);
    this.present.wake();
    this.#news.send();
  }
}
