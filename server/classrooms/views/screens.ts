import type { NodeId } from '../../../shared/sim/operation.ts';
import type { Clock } from '../../clock.ts';
import type { Connection, PersonId } from '../../clusters/seats/connection.ts';
import type { SeatedCluster } from '../acts/seated-cluster.ts';
import type { ScreenConnections } from './screen-connections.ts';
import { Publisher, type Message } from './publisher.ts';
import { Snapshot, type ViewSources } from './snapshot.ts';

/** Everybody's view is compared with what they have this often, in real milliseconds. */
const EVERY_MS = 250;
/** Students whose views are compared each time. The clusters of a larger class take turns. */
const STUDENTS_PER_ROUND = 100;

/** Adapts views for clients of earlier releases, just before they are sent. */
export interface ViewAdapter {
  adaptStudentView(
    view: readonly Message[],
    seated: SeatedCluster,
    person: PersonId,
    node: NodeId,
  ): readonly Message[];
  adaptConsoleView(view: readonly Message[], connection: Connection): readonly Message[];
}

/** Keeps every connected screen up to date. Nobody has to report a change; the other methods only make it arrive sooner. */
export class Screens {
  readonly #sources: () => ViewSources;
  readonly #screenConnections: ScreenConnections;
  readonly #adapter: ViewAdapter;
  readonly #clock: Clock;
  readonly #publisher = new Publisher();
  #publishedAt = -Infinity;
  /** Counts the clusters whose students have had their turn. */
  #turn = 0;

  constructor(
    sources: () => ViewSources,
    screenConnections: ScreenConnections,
    adapter: ViewAdapter,
    clock: Clock,
  ) {
    this.#sources = sources;
    this.#screenConnections = screenConnections;
    this.#adapter = adapter;
    this.#clock = clock;
  }

  /** `now`: real milliseconds. */
  tick(now: number): void {
    const sources = this.#sources();
    const { seated } = sources.act;
    if (this.#screenConnections.size > 0) sources.tallies.refresh(seated);
    if (now - this.#publishedAt < EVERY_MS) return;
    const snapshot = this.#publishScreens(sources);
    for (
      let clusters = 0, students = 0;
      clusters < seated.length && students < STUDENTS_PER_ROUND;
      clusters++
    ) {
      const next = seated[this.#turn++ % seated.length] ?? sources.act.first;
      this.publishCluster(next, snapshot);
      students += next.cluster.seats.connected;
    }
  }

  publishAll(): void {
    const sources = this.#sources();
    const snapshot = this.#publishScreens(sources);
    for (const seated of sources.act.seated) this.publishCluster(seated, snapshot);
  }

  publishCluster(seated: SeatedCluster, snapshot = new Snapshot(this.#sources())): void {
    seated.cluster.seats.notify(({ person, node, connection }) =>
      this.publishStudent(seated, person, node, connection, snapshot),
    );
  }

  publishStudent(
    seated: SeatedCluster,
    person: PersonId,
    node: NodeId,
    connection: Connection,
    snapshot = new Snapshot(this.#sources()),
  ): void {
    const view = snapshot.studentView(seated, person, node);
    this.#publisher.publish(connection, this.#adapter.adaptStudentView(view, seated, person, node));
  }

  #publishScreens(sources: ViewSources): Snapshot {
    const snapshot = new Snapshot(sources);
    this.#publishedAt = this.#clock.now();
    sources.tallies.keep(sources.act.seated);
    this.#screenConnections.notify((connection, role, seated) => {
      this.#publisher.publish(
        connection,
        role === 'screen'
          ? snapshot.wallView(seated)
          : this.#adapter.adaptConsoleView(snapshot.consoleView(seated), connection),
      );
    });
    return snapshot;
  }
}
