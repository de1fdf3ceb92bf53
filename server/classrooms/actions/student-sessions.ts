import type { NodeId } from '#shared/sim/operation.ts';
import { refusal } from '#server/clusters/recording/request-result.ts';
import type { Connection, PersonId } from '#server/clusters/seats/connection.ts';
import type { Resume } from '#server/clusters/seats/seats.ts';
import type { AddressWatch } from '../acts/address-watch.ts';
import type { Attendance } from '../acts/attendance.ts';
import type { CurrentAct } from '../acts/current-act.ts';
import { identityOf, type Applicant, type Joined } from '../acts/join-service.ts';
import type { MeetingRecorder } from '../acts/meeting-recorder.ts';
import type { SeatedCluster } from '../acts/seated-cluster.ts';
import type { ActHistory } from '../state/act-history.ts';
import type { ClassDetails } from '../state/class-details.ts';
import type { Roster } from '../state/roster.ts';
import type { Screens } from '../views/screens.ts';

const ID_WANTED = refusal(
  'refused',
  'studentId: this class asks for it; send an empty text if there is none',
  'id-wanted',
);

/** A connected student and their node. */
export type Seat = {
  readonly person: PersonId;
  readonly connection: Connection;
  readonly seated: SeatedCluster;
  readonly node: NodeId;
};

export interface StudentSessionsDeps {
  readonly act: CurrentAct;
  readonly history: ActHistory;
  readonly details: ClassDetails;
  readonly roster: Roster;
  readonly attendance: Attendance;
  readonly meetings: MeetingRecorder;
  readonly addressWatch: AddressWatch;
  readonly screens: Screens;
  /** The server's limit for all clusters of an act together. */
  readonly nodesMax: number;
}

/** Connects students' browsers to their seats. */
export class StudentSessions {
  readonly #deps: StudentSessionsDeps;

  constructor(deps: StudentSessionsDeps) {
    this.#deps = deps;
  }

  /** How many students may arrive at once: one per node, or the server's limit if the class accepts more than that. */
  get capacity(): number {
    const { act, history, nodesMax } = this.#deps;
    const nodes = act.clusters.reduce((sum, { size }) => sum + size, 0);
    return history.current.overflow === 'refuse' ? nodes : Math.max(nodes, nodesMax);
  }

  /** Tells a browser if the class wants a student ID from it, and returns whether it does. `person`: null before it joins. */
  askForId(connection: Connection, person: PersonId | null): boolean {
    const { details, roster } = this.#deps;
    const records = person === null ? [] : roster.recordsOf(person);
    const hasId = records.some((record) => roster.studentIdOf(record) !== undefined);
    const isWanted = details.current.asksStudentIds === true && !hasId;
    if (isWanted) connection.send('id-wanted', {});
    return isWanted;
  }

  /** Seats a new student. Throws StoreError. */
  async join(connection: Connection, ref: string, applicant: Applicant): Promise<Joined> {
    const { act, attendance, addressWatch } = this.#deps;
    const hasSaidId = applicant.studentId !== undefined || identityOf(applicant).studentId !== undefined;
    if (!hasSaidId && this.askForId(connection, null)) return ID_WANTED;
    act.wake();
    const joined = await attendance.join(connection, ref, applicant);
    const seat = joined.ok ? this.seatOf(joined.person, connection) : null;
    if (seat === null) return joined;
    addressWatch.noteUse();
    this.#deps.meetings.noteArrival(seat.person);
    this.publish(seat);
    seat.seated.cluster.showing.greet(seat.node, connection);
    return joined;
  }

  /** Gives a returning student a new seat if theirs was freed. False if that is not possible right now. */
  ensureSeat(person: PersonId): Promise<boolean> {
    return this.#deps.attendance.arrive(person);
  }

  /** Reconnects a student whose token has been checked. */
  attach(person: PersonId, connection: Connection, resume: Resume): void {
    const { act, screens } = this.#deps;
    const place = act.seatOf(person);
    // The seat was freed after the handshake. The browser finds out when it reconnects.
    if (place === null) return connection.disconnectWith('draining', 0);
    this.publish({ ...place, person, connection });
    place.seated.attach(person, place.node, connection, resume);
    screens.clusterChanged(place.seated);
    this.#deps.meetings.noteArrival(person);
    act.wake();
  }

  /** `person`: null for a browser that has not joined. */
  detach(connection: Connection, person: PersonId | null): void {
    const { act, attendance, screens } = this.#deps;
    const seated = (person === null ? null : act.seatOf(person))?.seated ?? act.first;
    seated.detach(connection, person);
    if (person !== null) attendance.depart(person);
    screens.clusterChanged(seated);
  }

  /** Null if the student has no seat, or if a newer connection has replaced this one. */
  seatOf(person: PersonId, connection: Connection): Seat | null {
    const place = this.#deps.act.seatOf(person);
    return place?.seated.cluster.seats.holds(person, connection) === true
      ? { ...place, person, connection }
      : null;
  }

  /** Sends a student their view now, without waiting for the rest of their cluster. */
  publish({ seated, person, node, connection }: Seat): void {
    this.#deps.screens.publishStudent(seated, person, node, connection);
  }
}
