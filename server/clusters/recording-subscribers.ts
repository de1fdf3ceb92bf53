import type { Delta } from '../../shared/base/delta.ts';
import type { Entry } from '../../shared/engine/command.ts';
import type { Simulation } from '../../shared/engine/api.ts';
import { packSimulation } from '../../shared/wire/whole.ts';
import type { Clock } from '../clock.ts';
import type { Connection } from './seats/audience.ts';
import { CpuBudget } from './recording/cpu-budget.ts';

/** How far back a late watcher's state may lie: it folds what is between by itself. */
const SNAPSHOT_AGE = 30_000;
const SNAPSHOT_ENTRIES = 500;
/** Entries that are kept while nobody watches, before a snapshot is simply made anew. */
const ENTRIES_MAX = 5000;
const DIGEST_EVERY_MS = 10_000;
const DIGEST_SOON_MS = 1000;

type Subscriber = { readonly role: 'instructor' | 'screen'; behind: boolean };

/** Consoles and walls: they fold the recording themselves, as it is written. */
export class RecordingSubscribers {
  readonly #simulation: Simulation;
  readonly #run: string;
  readonly #cpuBudget: CpuBudget;
  readonly #subscribers = new Map<Connection, Subscriber>();
  /** A state to begin from, null for the very start, and the entries since; null when it was let go. */
  #snapshot: { readonly state: Delta | null; readonly at: number; readonly entries: Entry[] } | null;
  #unsent: Entry[] = [];
  #shownTo = -1;
  #digestAt = 0;
  #newcomers = false;

  constructor(simulation: Simulation, run: string, clock: Clock) {
    this.#simulation = simulation;
    this.#run = run;
    this.#cpuBudget = new CpuBudget(clock);
    this.#snapshot =
      simulation.seq === 0 && simulation.now === 0 ? { state: null, at: 0, entries: [] } : null;
  }

  get size(): number {
    return this.#subscribers.size;
  }

  get instructors(): number {
    return [...this.#subscribers.values()].filter(({ role }) => role === 'instructor').length;
  }

  attach(connection: Connection, role: Subscriber['role']): void {
    this.flush();
    this.#subscribers.set(connection, { role, behind: false });
    this.#newcomers = true;
    this.#sendRecording(connection);
  }

  detach(connection: Connection): void {
    this.#subscribers.delete(connection);
  }

  /** Entries have taken effect. Those of an instructor go out at once, the others with the next frame. */
  applied(entries: readonly Entry[], urgent: boolean): void {
    this.#unsent.push(...entries);
    this.#snapshot?.entries.push(...entries);
    if ((this.#snapshot?.entries.length ?? 0) > ENTRIES_MAX) this.#snapshot = null;
    if (urgent) this.flush();
  }

  /** Sends what was recorded since, and how far time has come. */
  flush(): void {
    const entries = this.#unsent;
    this.#unsent = [];
    if (entries.length > 0) this.#each((connection) => connection.send('entries', { entries }));
  }

  tick(realNow: number): void {
    this.#catchUp();
    this.flush();
    const now = this.#simulation.now;
    if (now === this.#shownTo || this.#subscribers.size === 0) return;
    this.#shownTo = now;
    let digest: string | null = null;
    if (this.#newcomers) {
      // A newcomer should soon know that it folds as we do; many that come at once hear it together.
      this.#newcomers = false;
      this.#digestAt = Math.min(this.#digestAt, realNow + DIGEST_SOON_MS);
    }
    if (realNow >= this.#digestAt && this.#cpuBudget.rested) {
      this.#digestAt = realNow + DIGEST_EVERY_MS;
      digest = this.#cpuBudget.do(() => this.#simulation.digest());
    }
    this.#each((connection) => connection.send('clock', { now, digest }));
  }

  notify(role: Subscriber['role'], send: (connection: Connection) => void): void {
    for (const [connection, subscriber] of [...this.#subscribers])
      if (subscriber.role === role) send(connection);
  }

  notifyAll(send: (connection: Connection) => void): void {
    for (const connection of [...this.#subscribers.keys()]) send(connection);
  }

  /** A browser that takes too slowly is left out and given the recording anew once it has caught up. */
  #each(send: (connection: Connection) => void): void {
    for (const [connection, subscriber] of this.#subscribers) {
      if (connection.congested) subscriber.behind = true;
      if (!subscriber.behind) send(connection);
    }
  }

  #catchUp(): void {
    for (const [connection, subscriber] of this.#subscribers) {
      if (!subscriber.behind || connection.congested) continue;
      subscriber.behind = false;
      this.flush();
      this.#sendRecording(connection);
    }
  }

  /** Many who come at once are given the same snapshot. */
  #sendRecording(connection: Connection): void {
    const { header, now } = this.#simulation;
    let known = this.#snapshot;
    if (known === null || now - known.at > SNAPSHOT_AGE || known.entries.length > SNAPSHOT_ENTRIES) {
      known = { state: packSimulation(this.#simulation), at: now, entries: [] };
      this.#snapshot = known;
    }
    const { state, entries } = known;
    connection.send('recording', { run: this.#run, header, state, entries, now });
  }
}
