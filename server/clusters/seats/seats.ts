import type { NodeId } from '../../../shared/sim/operation.ts';
import type { Clock } from '../../clock.ts';
import type { Connection, GoneReason, PersonId } from './audience.ts';
import type { Feeds } from './feeds.ts';
import type { Presence } from './presence.ts';

/** What a browser has already of its node's inputs. */
export type Resume = { readonly run: string; readonly inputs: number } | null;

/** Somebody whose browser is connected, and the node that it is. */
export type Sitting = { readonly person: PersonId; readonly node: NodeId; readonly connection: Connection };

/** The browsers at the nodes, one or several at each: they come, compute their node as we do or not, and go. */
export class Seats {
  readonly #feeds: Feeds;
  readonly #presence: Presence;
  readonly #clock: Clock;
  readonly #sitting = new Map<PersonId, Sitting>();
  readonly #agrees = new Map<PersonId, boolean>();

  constructor(feeds: Feeds, presence: Presence, clock: Clock) {
    this.#feeds = feeds;
    this.#presence = presence;
    this.#clock = clock;
  }

  get connected(): number {
    return this.#sitting.size;
  }

  /** Seats a browser that comes back. The newest one wins: the older may be dead without knowing it. */
  attach(sitting: Sitting, resume: Resume): 'tail' | 'snapshot' {
    this.#sit(sitting);
    const { person, node, connection } = sitting;
    const now = this.#clock.now();
    return this.#feeds.open(person, node, now).attach(connection, resume, now);
  }

  /** Seats somebody who has just come in, and has yet to hear it. */
  welcome(sitting: Sitting): void {
    this.#sit(sitting);
    const { person, node, connection } = sitting;
    // After the answer: a browser should know its token before it is shown its node.
    this.#clock.after(0, () => {
      const now = this.#clock.now();
      if (this.holds(person, connection)) this.#feeds.open(person, node, now).attach(connection, null, now);
    });
  }

  /** Seats browsers that were elsewhere until now. There may be hundreds: each is sent its node in its turn. */
  carryOver(sitting: Sitting): void {
    this.#sit(sitting);
    const { person, node, connection } = sitting;
    this.#feeds.open(person, node, this.#clock.now()).attachBehind(connection);
  }

  /** Lets go of everybody who is connected. */
  release(): Sitting[] {
    const sitting = [...this.#sitting.values()];
    this.#sitting.clear();
    for (const { person, node } of sitting) this.#feeds.drop(person, node);
    return sitting;
  }

  /** Whether the browser of somebody is connected. */
  has(person: PersonId): boolean {
    return this.#sitting.has(person);
  }

  /** Whoever came first of those who are connected at a node. */
  whoIsAt(node: NodeId): PersonId | null {
    for (const sitting of this.#sitting.values()) if (sitting.node === node) return sitting.person;
    return null;
  }

  /** Whether anybody's browser is connected at a node. */
  isAttended(node: NodeId): boolean {
    return this.whoIsAt(node) !== null;
  }

  /** Whether this very connection still stands for somebody. */
  holds(person: PersonId, connection: Connection): boolean {
    return this.#sitting.get(person)?.connection === connection;
  }

  detach(person: PersonId, connection: Connection): void {
    if (!this.holds(person, connection)) return;
    this.#sitting.delete(person);
    this.#feeds.get(person)?.detach();
  }

  /** Compares a browser's node with ours; a browser that is wrong is given everything anew. */
  report(person: PersonId, inputs: number, digest: string): boolean {
    const agrees = this.#feeds.get(person)?.compare(inputs, digest);
    if (agrees === undefined) return true;
    this.#agrees.set(person, agrees);
    if (!agrees) this.#feeds.get(person)?.sendWhole(this.#clock.now());
    return agrees;
  }

  /** Whether somebody's browser computes what we compute; null when it has not said. */
  agrees(person: PersonId): boolean | null {
    return this.#agrees.get(person) ?? null;
  }

  /** Whether somebody's browser is connected and does not keep up. */
  lags(person: PersonId): boolean {
    return this.has(person) && this.#feeds.get(person)?.lags(this.#clock.now()) === true;
  }

  /** Whether the network of somebody's browser lets no WebSocket through. */
  polls(person: PersonId): boolean {
    return this.#sitting.get(person)?.connection.polls === true;
  }

  /** Sends something to every student who is connected. */
  notify(send: (sitting: Sitting) => void): void {
    for (const sitting of [...this.#sitting.values()]) send(sitting);
  }

  /**
   * Somebody does not sit at the node any more. `isLast`: nobody else does, and the node goes on as a bot's. `reason`: told
   * to their browser; null when it knows.
   */
  clear(
    person: PersonId,
    node: NodeId,
    isLast: boolean,
    reason: GoneReason | null,
    retryAfterMs?: number,
  ): void {
    const connection = this.#sitting.get(person)?.connection;
    this.#sitting.delete(person);
    this.#feeds.drop(person, node);
    this.#agrees.delete(person);
    if (isLast) this.#presence.vacated(node);
    if (reason !== null) connection?.sendAway(reason, retryAfterMs);
  }

  #sit(sitting: Sitting): void {
    const old = this.#sitting.get(sitting.person)?.connection;
    this.#sitting.set(sitting.person, sitting);
    old?.sendAway('superseded');
    this.#presence.arrived(sitting.node);
  }
}
