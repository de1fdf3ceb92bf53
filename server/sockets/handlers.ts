import { isFault } from '../../shared/teaching/grading.ts';
import { isAdministration } from '../../shared/sim/operation.ts';
import type { ClientEventName, ClientPayload, ClientReply } from '../../shared/wire/events.ts';
import { actOnPeople } from '../classrooms/people-actions.ts';
import { refusal } from '../clusters/recording/answer.ts';
import type { Visitor } from './visitor.ts';

/** The handler of each event, called once the event is known to be well formed and allowed. */
export type Handlers = {
  readonly [E in ClientEventName]: (
    visitor: Visitor,
    payload: ClientPayload<E>,
  ) => Promise<ClientReply<E>> | ClientReply<E>;
};

const NO_SEAT = refusal('no-seat', 'take a seat first');

export const HANDLERS: Handlers = {
  async join(visitor, { ref, name }) {
    if (visitor.person !== null) return refusal('refused', 'you have a seat already');
    const joined = await visitor.classroom.join(visitor.connection, ref, name);
    if (!joined.ok) return joined;
    const { person, ...answer } = joined;
    visitor.person = person;
    return answer;
  },

  async confirm(visitor) {
    const seat = seatOf(visitor);
    if (seat === null) return NO_SEAT;
    await seat.part.roll.confirm(seat.person);
    return { ok: true };
  },

  async operate(visitor, { ref, request }) {
    const seat = seatOf(visitor);
    if (seat === null) return NO_SEAT;
    if (isAdministration(request.kind))
      return refusal('refused', `kind: only the instructor can ask for a ${request.kind}`);
    const answer = await seat.part.cluster.operate(seat.node, ref, request);
    if (!answer.ok) return answer;
    visitor.classroom.lesson.cards.asked(seat.person, request);
    if (answer.id !== null) visitor.connection.send('operation', { ref, id: answer.id });
    return { ok: true, seq: 0 };
  },

  async answer(visitor, { question, choice }) {
    const seat = seatOf(visitor);
    if (seat === null) return NO_SEAT;
    const answer = await visitor.classroom.questions.answer(seat.person, question, choice);
    return answer.ok ? { ok: true } : answer;
  },

  async rename(visitor, { name }) {
    const seat = seatOf(visitor);
    if (seat === null) return NO_SEAT;
    const answer = await seat.part.roll.rename(seat.person, name);
    seat.part.bulletin.sendNews();
    return answer;
  },

  async leave(visitor) {
    const seat = seatOf(visitor);
    if (seat === null) return NO_SEAT;
    const answer = await seat.part.roll.leave(seat.person);
    if (answer.ok) visitor.person = null;
    return answer.ok ? { ok: true } : answer;
  },

  digest(visitor, payload) {
    const seat = seatOf(visitor);
    if (seat === null) return NO_SEAT;
    return { ok: true, agrees: seat.part.cluster.report(seat.person, seat.node, payload) };
  },

  async command(visitor, { ref, command }) {
    if (isFault(command)) await visitor.classroom.questions.close();
    return clusterOf(visitor).ask(command, ref, true);
  },

  async step(visitor, { by }) {
    const cluster = clusterOf(visitor);
    if (!cluster.sequencer.fold.class.held) return refusal('refused', 'nothing is held');
    return { ok: true, now: await cluster.step(by) };
  },

  async people(visitor, action) {
    const answer = await actOnPeople(visitor.classroom, visitor.connection, action);
    return answer.ok ? { ok: true } : answer;
  },

  async show(visitor, { at }) {
    const answer = await clusterOf(visitor).showing.show(at);
    return answer.ok ? { ok: true } : answer;
  },

  bots(visitor, { load }) {
    for (const { bots } of visitor.classroom.clusters) bots.load = load;
    return { ok: true };
  },

  async rotate(visitor) {
    return { ok: true, secret: await visitor.classroom.rotate(visitor.connection) };
  },

  kill({ classroom: { killServer } }) {
    if (killServer === null)
      return refusal('refused', 'this server may not be killed: see KILLABLE in docs/running.md');
    killServer();
    return { ok: true };
  },

  async cue(visitor, { ref, cue }) {
    const answer = await visitor.classroom.cue(cue, ref);
    return answer.ok ? { ok: true } : answer;
  },

  async everywhere(visitor, { ref, command }) {
    if (command.kind === 'undo') return refusal('refused', 'kind: undo is for one cluster');
    if (isFault(command)) await visitor.classroom.questions.close();
    return visitor.classroom.everywhere(command, ref);
  },

  look(visitor, { cluster }) {
    const answer = visitor.classroom.look(visitor.connection, cluster);
    return answer.ok ? { ok: true } : answer;
  },
};

/** The seat that this very socket stands for: an older one of the same student may not have noticed yet. */
function seatOf({ person, classroom, connection }: Visitor) {
  const seat = person === null ? null : classroom.seatOf(person, connection);
  return person === null || seat === null ? null : { ...seat, person };
}

/** The cluster that a console looks at. */
function clusterOf({ classroom, connection }: Visitor) {
  return classroom.partAt(connection).cluster;
}
