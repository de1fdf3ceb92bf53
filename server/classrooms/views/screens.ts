import type { NodeId } from '../../../shared/sim/operation.ts';
import type { Clock } from '../../clock.ts';
import type { Connection, PersonId } from '../../clusters/seats/audience.ts';
import type { SeatedCluster } from '../acts/seated-cluster.ts';
import type { Onlookers } from './onlookers.ts';
import { Publisher } from './publisher.ts';
import { Snapshot, type ViewSources } from './snapshot.ts';

/** Everybody's view is compared with what they have this often, in real milliseconds. */
const EVERY_MS = 250;

/** Keeps every connected screen up to date. Nobody has to report a change; the other methods only make it arrive sooner. */
export class Screens {
  readonly #sources: () => ViewSources;
  readonly #onlookers: Onlookers;
  readonly #clock: Clock;
  readonly #publisher = new Publisher();
  /** Consoles that follow a lesson by its slides alone. */
  readonly #withoutPoints = new WeakSet<Connection>();
  #publishedAt = -Infinity;

  constructor(sources: () => ViewSources, onlookers: Onlookers, clock: Clock) {
    this.#sources = sources;
    this.#onlookers = onlookers;
    this.#clock = clock;
  }

  omitPoints(connection: Connection): void {
    this.#withoutPoints.add(connection);
  }

  /** `now`: real milliseconds. */
  tick(now: number): void {
    const { tallies, act } = this.#sources();
    if (this.#onlookers.size > 0) tallies.refresh(act.seated);
    if (now - this.#publishedAt >= EVERY_MS) this.publishAll();
  }

  publishAll(): void {
    const sources = this.#sources();
    const snapshot = new Snapshot(sources);
    this.#publishedAt = this.#clock.now();
    sources.tallies.keep(sources.act.seated);
    this.#onlookers.tell((connection, role, seated) => {
      const wantsPoints = !this.#withoutPoints.has(connection);
      this.#publisher.publish(
        connection,
        role === 'screen' ? snapshot.wallView(seated) : snapshot.consoleView(seated, wantsPoints),
      );
    });
    for (const seated of sources.act.seated) this.publishCluster(seated, snapshot);
  }

  publishCluster(seated: SeatedCluster, snapshot = new Snapshot(this.#sources())): void {
    seated.cluster.seats.tell(({ person, node, connection }) =>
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
    this.#publisher.publish(connection, snapshot.studentView(seated, person, node));
  }
}
