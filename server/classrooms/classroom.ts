import type { Command, Entry } from '../../shared/engine/command.ts';
import type { NodeId, OperationRequest } from '../../shared/sim/operation.ts';
import { isLessonRef } from '../../shared/teaching/cluster-progress.ts';
import { isFault } from '../../shared/teaching/grading.ts';
import type { Lesson } from '../../shared/teaching/lesson.ts';
import type { Cue } from '../../shared/wire/classroom.ts';
import type { BotLoad, InstructorCommand, PeopleAction } from '../../shared/wire/watch.ts';
import { Background, Cancelled } from '../clusters/background.ts';
import type { Cluster } from '../clusters/cluster.ts';
import type { Opened } from '../clusters/opening.ts';
import { refusal, type Answer } from '../clusters/recording/answer.ts';
import type { Connection, GoneReason, PersonId } from '../clusters/seats/audience.ts';
import type { Resume } from '../clusters/seats/seats.ts';
import { Acts } from './acts/acts.ts';
import { Attendance } from './acts/attendance.ts';
import { CurrentAct } from './acts/current-act.ts';
import { Entrance, type Joined } from './acts/entrance.ts';
import type { SeatedCluster } from './acts/seated-cluster.ts';
import { Tallies } from './acts/tallies.ts';
import type { ClassroomDeps } from './classroom-deps.ts';
import { actOnPeople } from './people-actions.ts';
import type { StoredClassroom } from './state/stored-classroom.ts';
import { Goals } from './teaching/goals.ts';
import { Grader } from './teaching/grader.ts';
import { LessonControl } from './teaching/lesson-control.ts';
import { Polls } from './teaching/polls.ts';
import { Consoles } from './views/consoles.ts';
import { Onlookers, type OnlookerRole } from './views/onlookers.ts';
import { Screens } from './views/screens.ts';
import type { ViewSources } from './views/snapshot.ts';

/** A student who is connected, and where they sit. */
export type Seat = {
  readonly person: PersonId;
  readonly connection: Connection;
  readonly seated: SeatedCluster;
  readonly node: NodeId;
};

export type ConsoleHello = {
  readonly secret: string;
  /** The recording of the cluster to look at; null for whichever the wall shows first. */
  readonly cluster: string | null;
  /** Where the console was opened, if that is known. */
  readonly address: string | null;
  /** It follows a lesson by the `lesson` event. */
  readonly wantsPoints: boolean;
};

/** Commands that students should notice at once. */
const URGENT: ReadonlySet<Command['kind']> = new Set(['hold', 'pace', 'end', 'group', 'move']);
const ENDED = refusal('ended', 'the classroom has ended');

/** One live class. It wires the parts together, and is all that sockets and routes see of them. */
export class Classroom {
  readonly stored: StoredClassroom;
  readonly act: CurrentAct;
  readonly #deps: ClassroomDeps;
  readonly #onlookers = new Onlookers();
  readonly #background: Background;
  readonly #acts: Acts;
  readonly #entrance: Entrance;
  readonly #attendance: Attendance;
  readonly #consoles: Consoles;
  readonly #polls: Polls;
  readonly #lessons: LessonControl;
  readonly #tallies: Tallies;
  readonly #screens: Screens;
  /** The clusters that the instructor has chosen for the wall; none: all of them. */
  #onWall: readonly string[] = [];
  /** Not stored, so that names stay public no longer than somebody is in the class. */
  #isPodiumShown = false;

  /** `opened`: the clusters that are played now, in their order. */
  constructor(stored: StoredClassroom, opened: readonly Opened[], deps: ClassroomDeps) {
    this.stored = stored;
    this.#deps = deps;
    const { clock, store, log, library, nodesMax } = deps;
    const { id, roster, history, questions, lesson: progress } = stored;
    const seated = (): readonly SeatedCluster[] => this.act.seated;
    const clusters = (): readonly Cluster[] => this.act.clusters;
    const acts = new Acts({
      ...{ id, roster, history, store, clock, nodesMax, seated },
      lesson: progress,
      instructorPace: () => this.#lessons.driver?.players[0]?.progress?.pace ?? null,
      onBegin: (next) => this.#beginAct(next),
      onGrow: (one) => {
        const cluster = this.act.add(one);
        this.#lessons.driver?.add(cluster);
      },
    });
    this.#acts = acts;
    this.#entrance = new Entrance(roster, history, acts, seated);
    this.#consoles = new Consoles(stored.keys, this.#onlookers, clock);
    this.#background = new Background(clock);
    const grader = new Grader(store, this.#background);
    const goals = new Goals({ questions, history, clusters, grader, clock });
    const onChange = (cluster: Cluster): void => this.#publishCluster(cluster);
    this.#lessons = new LessonControl({
      progress,
      questions,
      history,
      acts,
      clusters,
      library,
      store,
      clock,
      log,
      onChange,
    });
    this.#polls = new Polls({ questions, history, clusters, grader, lesson: () => this.#lessons.driver });
    this.#tallies = new Tallies(roster, clock);
    this.#screens = new Screens(() => this.#viewSources(), this.#onlookers, clock);
    this.act = new CurrentAct(stored, opened, deps, {
      isAttended: () => this.#onlookers.size > 0 || clusters().some(({ connected }) => connected > 0),
      decisionLimitMs: () => stored.decisionLimit.ms,
      applied: (one, entries) => this.#applied(one, entries),
      healthChanged: () => this.#screens.publishAll(),
      ended: () => this.#clusterEnded(),
      ticked: ({ cluster }, now) => {
        this.#lessons.driver?.tick(cluster);
        if (cluster.decisions?.takeNews() === true) this.#publishCluster(cluster);
        this.#screens.tick(now);
        goals.tick(now);
      },
    });
    this.#lessons.start();
    this.#attendance = new Attendance({ roster, acts, act: this.act, entrance: this.#entrance, clock, log });
  }

  get id(): string {
    return this.stored.id;
  }

  get code(): string {
    return this.stored.code;
  }

  /** Ends the server that has the class; null where instructors may not. */
  get killServer(): ClassroomDeps['killServer'] {
    return this.#deps.killServer;
  }

  get clusters(): readonly Cluster[] {
    return this.act.clusters;
  }

  /** The first of them, for programs that know of one alone. */
  get cluster(): Cluster {
    return this.act.first.cluster;
  }

  get ended(): boolean {
    return this.act.ended;
  }

  /** Whether every node has its student. */
  get full(): boolean {
    return this.clusters.every(({ ended, full }) => ended || full);
  }

  /** How many people may come at once: a node for each, or as many as the server takes where others find a place. */
  get crowdMax(): number {
    const nodes = this.clusters.reduce((sum, { size }) => sum + size, 0);
    return this.stored.history.current.overflow === 'refuse'
      ? nodes
      : Math.max(nodes, this.#deps.nodesMax.classroom);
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
    const seat = this.act.seatOf(person);
    // The seat was taken away since the browser said hello: its next attempt will hear that.
    if (seat === null) return connection.sendAway('draining', 0);
    this.#publishTo({ ...seat, person, connection });
    seat.seated.attach(person, seat.node, connection, resume);
    this.act.wake();
  }

  /** `cluster`: the recording of the one to look at; null for whichever the wall shows first. */
  attachScreen(connection: Connection, cluster: string | null): void {
    this.#watch(connection, 'screen', cluster);
  }

  attachConsole(connection: Connection, { secret, cluster, address, wantsPoints }: ConsoleHello): void {
    if (!wantsPoints) this.#screens.omitPoints(connection);
    this.#consoles.arrive(connection, address);
    this.#watch(connection, 'instructor', cluster);
    this.#consoles.attach(connection, secret);
  }

  detach(connection: Connection, person: PersonId | null): void {
    this.#consoles.leave(connection);
    if (this.#onlookers.partOf(connection) !== null) return this.#onlookers.detach(connection);
    const seat = person === null ? null : this.act.seatOf(person);
    (seat?.seated ?? this.act.first).detach(connection, person);
  }

  async join(connection: Connection, ref: string, name: string | null): Promise<Joined> {
    this.act.wake();
    const joined = await this.#entrance.join(connection, ref, name);
    const seat = joined.ok ? this.seatOf(joined.person, connection) : null;
    if (seat === null) return joined;
    this.#publishTo(seat);
    seat.seated.cluster.showing.greet(seat.node, connection);
    return joined;
  }

  /** A student has shown their token. One who was absent gets a seat; false if that is not possible right now. */
  arrive(person: PersonId): Promise<boolean> {
    return this.#attendance.arrive(person);
  }

  /** Null if this connection no longer stands for the person's seat. */
  seatOf(person: PersonId, connection: Connection): Seat | null {
    const seat = this.act.seatOf(person);
    return seat?.seated.cluster.seats.holds(person, connection) === true
      ? { ...seat, person, connection }
      : null;
  }

  async confirm({ seated, person }: Seat): Promise<Answer<object>> {
    await seated.roll.confirm(person);
    return { ok: true };
  }

  operate({ seated, node }: Seat, ref: string, request: OperationRequest): ReturnType<Cluster['operate']> {
    return this.#lessons.operate(seated.cluster, node, ref, request);
  }

  async decide(seat: Seat, ref: string, decision: string, option: string): Promise<Answer<object>> {
    // Nobody may pass a move off as a step of the lesson.
    if (isLessonRef(ref)) return refusal('refused', 'ref: this request ID belongs to the lesson');
    const command = { kind: 'decide', node: seat.node, decision, option } as const;
    const answer = await this.#publishingTo(seat, seat.seated.cluster.ask(command, ref, false));
    // The sequence number would tell how much the other nodes are doing.
    return answer.ok ? { ok: true } : answer;
  }

  rejoin(seat: Seat): Answer<object> {
    seat.seated.cluster.decisions?.clearMisses(seat.node);
    this.#publishTo(seat);
    return { ok: true };
  }

  vote(seat: Seat, question: number, answer: number): Promise<Answer<object>> {
    return this.#publishingTo(seat, this.#polls.vote(seat.person, question, answer));
  }

  rename(seat: Seat, name: string): Promise<Answer<{ name: string }>> {
    return this.#publishingTo(seat, seat.seated.roll.rename(seat.person, name));
  }

  leave({ seated, person }: Seat): Promise<Answer<object>> {
    return seated.roll.leave(person);
  }

  /** The cluster that a console or wall looks at. */
  clusterAt(connection: Connection): Cluster {
    return this.#seatedAt(connection).cluster;
  }

  /** Has a console or wall look at another cluster. */
  look(connection: Connection, cluster: string | null): Answer<object> {
    if (cluster !== null && this.act.find(cluster) === null)
      return refusal('refused', `cluster: ${cluster} is not part of the current act`);
    this.#onlookers.look(connection, this.#shownTo(cluster), cluster);
    this.#screens.publishAll();
    return { ok: true };
  }

  /** Throws StoreError. */
  async cue(cue: Cue, ref: string): Promise<Answer<object>> {
    if (this.ended && cue.kind !== 'podium') return ENDED;
    try {
      return await this.#carryOut(cue, ref);
    } catch (error) {
      if (error instanceof Cancelled) return refusal('refused', 'the lesson or the class has been closed');
      throw error;
    } finally {
      this.#screens.publishAll();
    }
  }

  /** Gives the same people a lesson, as the next act. Throws StoreError. */
  async giveLesson(lesson: Lesson, ref: string): Promise<Answer<object>> {
    return this.ended ? ENDED : this.#lessons.give(lesson, ref);
  }

  /** Throws StoreError. */
  async actOnPeople(console: Connection, action: PeopleAction): Promise<Answer<object>> {
    const answer = await actOnPeople(this.stored, this.#seatedAt(console), this.#joinUrls(), action);
    this.#screens.publishAll();
    return answer;
  }

  setBotLoad(load: BotLoad): void {
    for (const { bots } of this.clusters) bots.load = load;
    this.#screens.publishAll();
  }

  /** Gives a command to the cluster that a console looks at. Throws StoreError and OutcomeUnknown. */
  async command(
    console: Connection,
    command: InstructorCommand,
    ref: string,
  ): Promise<Answer<{ seq: number }>> {
    if (isFault(command)) await this.#polls.closeBeforeFault();
    return this.clusterAt(console).ask(command, ref, true);
  }

  /** Gives a command to every cluster. Refused when none takes it. Throws StoreError and OutcomeUnknown. */
  async everywhere(
    command: InstructorCommand,
    ref: string,
  ): Promise<Answer<{ refused: { cluster: string; message: string }[] }>> {
    if (isFault(command)) await this.#polls.closeBeforeFault();
    const { clusters } = this;
    const answers = await Promise.all(clusters.map((cluster) => cluster.ask(command, ref, true)));
    const refused = answers.flatMap((answer, i) => {
      return answer.ok ? [] : [{ cluster: clusters[i]?.id ?? '', message: answer.message }];
    });
    const [first] = answers;
    return first?.ok === false && refused.length === answers.length ? first : { ok: true, refused };
  }

  /** A new secret. Once somebody has connected with it, consoles that have another lose their rights. */
  rotate(asking: Connection): Promise<string> {
    return this.#consoles.rotate(asking);
  }

  sendAllAway(reason: GoneReason, retryAfterMs: () => number | undefined): void {
    for (const cluster of this.clusters) cluster.sendAllAway(reason, retryAfterMs);
  }

  /** Flushes everything and closes the recordings. A lesson stays where it is, and resumes when the class is reopened. */
  async close(): Promise<void> {
    while (this.#acts.isChanging) await this.#acts.settled();
    this.#consoles.close();
    this.#stopWork();
    try {
      await this.act.close();
    } finally {
      await this.stored.close();
    }
  }

  async #carryOut(cue: Cue, ref: string): Promise<Answer<object>> {
    switch (cue.kind) {
      case 'act':
        return this.#acts.begin(cue, ref);
      case 'overflow':
        await this.stored.history.changeCurrent(() => ({ overflow: cue.overflow }));
        return { ok: true };
      case 'wall':
        this.#onWall = cue.clusters;
        this.#onlookers.lead((chosen) => this.#shownTo(chosen));
        return { ok: true };
      case 'podium':
        this.#isPodiumShown = cue.shown;
        return { ok: true };
      case 'decision-limit':
        await this.stored.decisionLimit.set(cue.seconds);
        return { ok: true };
      case 'skip-decisions':
        for (const { decisions } of this.clusters) decisions?.skip();
        return { ok: true };
      case 'ask':
        return this.#polls.ask(cue.question, ref);
      case 'slide':
        return this.#lessons.press(cue, ref);
      case 'point':
        return this.#lessons.goToPoint(cue.point);
      default:
        return this.#polls[cue.kind]();
    }
  }

  /** The next act is stored. Students hear of it before they are sent their new node. */
  #beginAct(opened: readonly Opened[]): void {
    this.#onWall = [];
    this.act.replace(opened);
    this.#lessons.start();
    this.#onlookers.lead((chosen) => this.#shownTo(chosen));
    this.#screens.publishAll();
  }

  #applied({ cluster }: SeatedCluster, entries: readonly Entry[]): void {
    this.#lessons.driver?.applied(cluster, entries);
    if (entries.some(({ command }) => URGENT.has(command.kind))) this.#publishCluster(cluster);
  }

  /** The class has ended when no cluster goes on. Until then, students of one that has ended keep looking at their node. */
  #clusterEnded(): void {
    if (!this.ended) return;
    this.#stopWork();
    this.#screens.publishAll();
    for (const { seats } of this.clusters) seats.tell(({ connection }) => connection.sendAway('ended'));
    this.act.conclude();
  }

  #stopWork(): void {
    this.#background.cancel();
    this.#attendance.stop();
    this.#lessons.stop();
  }

  #seatedAt(connection: Connection): SeatedCluster {
    return this.#onlookers.partOf(connection) ?? this.act.first;
  }

  /** The cluster that somebody has chosen; else the one that the wall shows first. */
  #shownTo(chosen: string | null): SeatedCluster {
    return this.act.find(chosen) ?? this.act.find(this.#onWall[0]) ?? this.act.first;
  }

  #watch(connection: Connection, role: OnlookerRole, cluster: string | null): void {
    this.#onlookers.attach(connection, role, this.#shownTo(cluster), cluster);
    this.act.wake();
    this.#screens.publishAll();
  }

  #publishCluster({ id }: Cluster): void {
    const seated = this.act.find(id);
    if (seated !== null) this.#screens.publishCluster(seated);
  }

  #publishTo({ seated, person, node, connection }: Seat): void {
    this.#screens.publishStudent(seated, person, node, connection);
  }

  /** Whoever changes something gets their new view before the acknowledgement. */
  async #publishingTo<T>({ person, connection }: Seat, change: Promise<T>): Promise<T> {
    const answer = await change;
    const seat = this.seatOf(person, connection);
    if (seat !== null) this.#publishTo(seat);
    return answer;
  }

  /** Where students join. The address that the instructor has chosen is first, as long as it leads here. */
  #joinUrls(): string[] {
    const { joinUrl } = this.stored.wall.current;
    const urls = this.#deps.joinUrls(this.code, this.#consoles.openedAt);
    return urls.sort((a, b) => Number(b === joinUrl) - Number(a === joinUrl));
  }

  #viewSources(): ViewSources {
    const name = this.#deps.serverName();
    return {
      stored: this.stored,
      act: this.act,
      driver: this.#lessons.driver,
      tallies: this.#tallies,
      onWall: this.#onWall,
      isPodiumShown: this.#isPodiumShown,
      waiting: () => this.#entrance.waiting,
      joinUrls: () => this.#joinUrls(),
      isInstructorHere: () => this.#onlookers.instructors > 0,
      owner: name === null ? null : { name, killable: this.killServer !== null },
    };
  }
}
