import type { NodeId } from '../../../shared/sim/operation.ts';
import type { PersonId } from '../../clusters/seats/connection.ts';
import { refusal, type RequestResult } from '../../clusters/recording/request-result.ts';
import type { Sequencer } from '../../clusters/recording/sequencer.ts';
import type { Roster } from '../state/roster.ts';

/**
 * Whose seat is whose in one cluster. The recording says which seats are students', the list of people says whose they
 * are, and a server can die between the two. So the list is always written first: a seat that the recording gives to a
 * student has somebody there, or is nobody's at all and is freed.
 */
export class SeatGrants {
  readonly #roster: Roster;
  readonly #sequencer: Sequencer;

  constructor(roster: Roster, sequencer: Sequencer) {
    this.#roster = roster;
    this.#sequencer = sequencer;
  }

  /** The node that is somebody's by both; null when they have none here. */
  nodeOf(person: PersonId): NodeId | null {
    const place = this.#roster.placeOf(person);
    return place?.cluster === this.#cluster && this.#isTaken(place.node) ? place.node : null;
  }

  /** Grants a seat to the request with ID `ref`. `shares`: others may sit there too. Throws StoreError. */
  async give(
    node: NodeId,
    name: string,
    ref: string,
    shares: boolean,
  ): Promise<RequestResult<{ person: PersonId; token: string }>> {
    const given = await this.#roster.sit({ cluster: this.#cluster, node }, name, ref, shares);
    const seat = { kind: 'seat', node, by: 'student' } as const;
    const answer = await this.#sequencer.submit(seat, { ref: null, durable: true });
    if (answer.ok) return { ok: true, ...given };
    this.#roster.remove(given.person).catch(() => undefined);
    return answer;
  }

  /** Gives a seat to a student who was absent. False if it cannot be recorded, or they have left. Throws StoreError. */
  async giveAgain(person: PersonId, node: NodeId, seenAt: number): Promise<boolean> {
    await this.#roster.seatAgain(person, { cluster: this.#cluster, node }, seenAt);
    if (!this.#roster.has(person)) return false;
    const { ok } = await this.#sequencer.submit(
      { kind: 'seat', node, by: 'student' },
      { ref: null, durable: true },
    );
    if (!ok) await this.#roster.markAbsent([person]);
    return ok;
  }

  /** Takes a seat from its student. The caller lets go of the browser, and frees the seat. Throws StoreError. */
  async take(person: PersonId, blocked: boolean): Promise<RequestResult<object>> {
    const { refused } = this.#sequencer;
    if (refused !== null) return refused;
    const stood = await this.#roster.remove(person, blocked);
    return stood ? { ok: true } : refusal('refused', 'node: that student is no longer at this node');
  }

  /** A bot takes the seat, unless somebody still sits there. What cannot be recorded now is done by `freeUnclaimed`. */
  async free(node: NodeId): Promise<void> {
    if (this.#roster.at(this.#cluster, node).length > 0) return;
    const seat = { kind: 'seat', node, by: 'bot' } as const;
    await this.#sequencer.submit(seat, { ref: null, durable: true }).catch(() => undefined);
  }

  /** Puts right what a server that died left half done, and gives those who have their seats. */
  recover(): PersonId[] {
    this.freeUnclaimed();
    return this.#roster.at(this.#cluster).filter((person) => {
      if (this.nodeOf(person) !== null) return true;
      // Nobody was told of this seat. A returning student stays in the class all the same.
      const undone = this.#roster.isUnconfirmed(person)
        ? this.#roster.remove(person)
        : this.#roster.markAbsent([person]);
      undone.catch(() => undefined);
      return false;
    });
  }

  freeUnclaimed(): void {
    const claimed = new Set(
      this.#roster.at(this.#cluster).map((person) => this.#roster.placeOf(person)?.node),
    );
    for (const node of this.#sequencer.simulation.header.nodes) {
      if (this.#isTaken(node) && !claimed.has(node)) void this.free(node);
    }
  }

  get #cluster(): string {
    return this.#sequencer.simulation.header.id;
  }

  /** Whether the recording gives the seat to a student. */
  #isTaken(node: NodeId): boolean {
    return this.#sequencer.simulation.class.seats[node]?.by === 'student';
  }
}
