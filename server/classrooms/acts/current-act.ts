import { impossible } from '../../../shared/base/assert.ts';
import type { NodeId } from '../../../shared/sim/operation.ts';
import { sleep } from '../../clock.ts';
import type { Cluster } from '../../clusters/cluster.ts';
import type { Opened } from '../../clusters/opening.ts';
import type { Connection, PersonId } from '../../clusters/seats/audience.ts';
import { describeError } from '../../log.ts';
import { newSecret } from '../../secrets.ts';
import { Part, type ClassroomParts, type PartHost } from './seated-cluster.ts';
import type { People } from '../state/people.ts';
import { resultsOf } from './tallies.ts';

/** The clusters that a classroom plays now, and those of the act before until they are closed. */
export class Present {
  readonly #people: People;
  readonly #world: ClassroomParts;
  readonly #host: PartHost;
  #parts: readonly Part[];
  readonly #leaving = new Set<Promise<void>>();

  /** `opened`: in the order of the act. */
  constructor(people: People, opened: readonly Opened[], world: ClassroomParts, host: PartHost) {
    this.#people = people;
    this.#world = world;
    this.#host = host;
    this.#parts = opened.map((one) => this.#open(one));
    // A cluster that cannot go on does not take the others along: its people come in anew.
    for (const person of people.all) {
      if (this.find(people.placeOf(person)?.cluster) === null) people.stand(person).catch(() => undefined);
    }
  }

  get parts(): readonly Part[] {
    return this.#parts;
  }

  get clusters(): readonly Cluster[] {
    return this.#parts.map(({ cluster }) => cluster);
  }

  get first(): Part {
    return this.#parts[0] ?? impossible('a classroom plays something');
  }

  get ended(): boolean {
    return this.#parts.every(({ cluster }) => cluster.ended);
  }

  find(cluster: string | null | undefined): Part | null {
    return this.#parts.find((part) => part.cluster.id === cluster) ?? null;
  }

  /** Where somebody sits by the list of people and by the recording; null when they have no seat. */
  seatOf(person: PersonId): { readonly part: Part; readonly node: NodeId } | null {
    const part = this.find(this.#people.placeOf(person)?.cluster);
    const node = part?.grants.nodeOf(person) ?? null;
    return part === null || node === null ? null : { part, node };
  }

  /** Somebody is here: time goes on, in every cluster. */
  wake(): void {
    for (const cluster of this.clusters) cluster.wake();
  }

  add(opened: Opened): void {
    this.#parts = [...this.#parts, this.#open(opened)];
    this.wake();
  }

  /** Goes over to the clusters of the next act, with every student. `greet`: tells one of them where they are now. */
  replace(opened: readonly Opened[], greet: (person: PersonId, connection: Connection) => void): void {
    const before = this.#parts;
    this.#parts = opened.map((one) => this.#open(one));
    this.wake();
    for (const part of before) {
      part.roll.close();
      for (const { person, connection } of part.cluster.release()) {
        const seat = this.seatOf(person);
        // They left a moment ago, or were sent away.
        if (seat === null) connection.sendAway('draining', 0);
        else {
          greet(person, connection);
          seat.part.roll.bringOver(person, seat.node, connection);
        }
      }
    }
    this.#leave(this.#end(before, this.#people.played.acts.length - 1));
  }

  /** Writes down how the act that goes on went: it has ended. */
  conclude(): void {
    this.#leave(this.#conclude(this.#parts, this.#people.played.acts.length));
  }

  async close(): Promise<void> {
    await Promise.all([...this.#leaving, ...this.#parts.map((part) => part.close())]);
  }

  #open(opened: Opened): Part {
    return new Part(opened, this.#people, this.#world, this.#host);
  }

  #leave(work: Promise<void>): void {
    const left = work.finally(() => this.#leaving.delete(left));
    this.#leaving.add(left);
  }

  async #end(parts: readonly Part[], act: number): Promise<void> {
    const end = { kind: 'end' } as const;
    await Promise.allSettled(parts.map(({ cluster }) => cluster.ask(end, newSecret(16), false)));
    await this.#conclude(parts, act);
    for (const part of parts) {
      await part.close().catch((error: unknown) => {
        const facts = { recording: part.cluster.id, ...describeError(error) };
        this.#world.log.error(facts, 'a recording could not be closed properly');
      });
    }
  }

  async #conclude(parts: readonly Part[], act: number): Promise<void> {
    try {
      const results = await resultsOf(parts, () => sleep(this.#world.clock, 0));
      await this.#people.played.conclude(act, results);
    } catch (error) {
      this.#world.log.warn(
        { recording: this.#people.id, act, ...describeError(error) },
        'an act has no results',
      );
    }
  }
}
