import type { Command, Entry } from '../../../shared/engine/command.ts';
import type { NodeId } from '../../../shared/sim/operation.ts';
import { Cluster } from '../../clusters/cluster.ts';
import type { ClusterParts, ClusterSettings } from '../../clusters/cluster-parts.ts';
import type { Opened } from '../../clusters/opening.ts';
import type { Health } from '../../clusters/recording/health.ts';
import type { Connection, PersonId } from '../../clusters/seats/audience.ts';
import { Seating } from '../../clusters/seats/seating.ts';
import type { Resume } from '../../clusters/seats/seats.ts';
import { Bulletin } from '../views/bulletin.ts';
import type { People } from '../state/people.ts';
import { Roll } from '../seating/roll.ts';
import { SeatGrants } from '../seating/seat-grants.ts';

/** The world around a classroom. */
export interface ClassroomParts extends ClusterParts {
  readonly settings: ClusterSettings & { readonly unconfirmedAfterMs: number };
  /** Where students join, the best address first. `openedAt`: where the instructor has opened the console. */
  readonly joinUrls: (code: string, openedAt: string | null) => string[];
  /** The name of this server among those that share their classes; null for one alone. */
  readonly serverName: () => string | null;
  /** Ends this server as a crash would; null where instructors may not. */
  readonly killServer: (() => void) | null;
  /** Nodes that one classroom may have at a time. */
  readonly nodesMax: number;
}

/** The classroom that a part belongs to, as far as the part knows it. */
export interface PartHost {
  /** True while anybody is there, at whichever cluster: time goes on. */
  isAttended(): boolean;
  isInstructorHere(): boolean;
  /** The address at which the instructor has opened the console; null while nobody knows. */
  openedAt(): string | null;
  /** The cluster's recording has its end. */
  ended(): void;
  /** Every 50 ms while time goes on. `now`: real milliseconds. */
  ticked(now: number): void;
}

/** Commands that change what a student is told of the class. */
const TOLD_TO_STUDENTS: ReadonlySet<Command['kind']> = new Set(['hold', 'pace', 'end', 'group', 'move']);

/** One cluster of a classroom with the people who sit at it, and what they are told. */
export class Part {
  readonly cluster: Cluster;
  /** Gives away the nodes that nobody sits at. */
  readonly seating: Seating;
  readonly grants: SeatGrants;
  readonly roll: Roll;
  readonly bulletin: Bulletin;
  readonly #parts: ClassroomParts;

  constructor(opened: Opened, people: People, parts: ClassroomParts, host: PartHost) {
    this.#parts = parts;
    const { clock, settings } = parts;
    this.cluster = new Cluster(opened, parts, {
      isAttended: () => host.isAttended(),
      newsOf: (person, node) => this.bulletin.newsOf(person, node),
      peopleChanged: () => this.bulletin.peopleChanged(),
      applied: (entries) => this.#applied(entries),
      healthChanged: (health) => this.#healthChanged(health),
      ended: () => host.ended(),
      ticked: (now) => {
        this.bulletin.tick(now);
        host.ticked(now);
      },
    });
    const { cluster } = this;
    this.seating = new Seating(opened.fold);
    this.grants = new SeatGrants(people, cluster.sequencer);
    this.roll = new Roll({
      cluster,
      people,
      grants: this.grants,
      clock,
      unconfirmedAfterMs: settings.unconfirmedAfterMs,
      onChange: () => this.bulletin.peopleChanged(),
    });
    const joinUrls = () => parts.joinUrls(people.code, host.openedAt());
    const isInstructorHere = () => host.isInstructorHere();
    this.bulletin = new Bulletin({ cluster, people, roll: this.roll, clock, joinUrls, isInstructorHere });
    this.roll.recover();
  }

  /** A browser comes back that has proved whose it is. */
  attach(person: PersonId, node: NodeId, connection: Connection, resume: Resume): void {
    this.#parts.gauge.resumed(this.roll.attach(person, node, connection, resume));
    this.bulletin.greet(person, node, connection);
    this.cluster.showing.greet(node, connection);
  }

  watch(connection: Connection, role: 'instructor' | 'screen'): void {
    this.cluster.watch(connection, role);
    this.bulletin.sendPeople();
  }

  /** `person`: null for somebody who only looked on, or had no seat. */
  detach(connection: Connection, person: PersonId | null): void {
    const held = person !== null && this.cluster.seats.holds(person, connection);
    const node = person === null ? null : this.grants.nodeOf(person);
    this.cluster.detach(connection, person);
    if (held && node !== null) this.roll.expect(person, node);
    this.bulletin.peopleChanged();
  }

  /** Writes down everything and lets go of the recording. */
  async close(): Promise<void> {
    this.roll.close();
    await this.cluster.close();
  }

  #applied(entries: readonly Entry[]): void {
    for (const { command } of entries) {
      if (command.kind === 'seat' || command.kind === 'presence') this.bulletin.peopleChanged();
      if (command.kind === 'seat' && command.by === 'bot') this.seating.changed();
    }
    if (entries.some(({ command }) => TOLD_TO_STUDENTS.has(command.kind))) this.bulletin.sendNews();
  }

  #healthChanged(health: Health): void {
    if (health.kind === 'well') this.grants.freeUnclaimed();
    else this.#parts.log.error({ recording: this.cluster.id, health }, 'a classroom cannot go on');
    this.bulletin.sendPeople();
  }
}
