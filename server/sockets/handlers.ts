import { isAdministration } from '#shared/sim/operation.ts';
import type { ClientEventName, ClientPayload, ClientReply } from '#shared/wire/events.ts';
import type { Refusal } from '#shared/wire/refusals.ts';
import type { Seat } from '#server/classrooms/actions/student-sessions.ts';
import { refusal } from '#server/clusters/recording/request-result.ts';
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
  join(visitor, request) {
    const { joining } = visitor;
    if (joining?.ref === request.ref) return joining.reply;
    if (visitor.person !== null || joining !== undefined)
      return refusal('refused', 'you already have a seat', 'already-seated');
    const reply = takeSeat(visitor, request).finally(() => {
      if (visitor.person === null) visitor.joining = undefined;
    });
    visitor.joining = { ref: request.ref, reply };
    return reply;
  },

  confirm: asStudent(({ classroom }, seat) => classroom.studentActions.confirm(seat)),

  operate: asStudent(async ({ classroom, connection }, seat, { ref, request }) => {
    if (isAdministration(request.kind))
      return refusal('refused', `kind: only the instructor can ask for a ${request.kind}`);
    const answer = await classroom.studentActions.operate(seat, ref, request);
    if (!answer.ok) return answer;
    if (answer.id !== null) connection.send('operation', { ref, id: answer.id });
    return { ok: true, seq: 0 };
  }),

  decide: asStudent(({ classroom }, seat, { ref, decision, option }) =>
    classroom.studentActions.decide(seat, ref, decision, option),
  ),

  rejoin: asStudent(({ classroom }, seat) => classroom.studentActions.rejoin(seat)),

  answer: asStudent(({ classroom }, seat, { question, choice }) =>
    classroom.studentActions.vote(seat, question, choice),
  ),

  'answer-case': asStudent(({ classroom }, seat, { question, answer }) =>
    classroom.studentActions.answerCase(seat, question, answer),
  ),

  propose: asStudent(({ classroom }, seat, { merge, keep }) =>
    classroom.studentActions.propose(seat, merge, keep),
  ),

  paint: asStudent(({ classroom }, seat, stroke) =>
    classroom.studentActions.requestOnCanvas(seat, { ...stroke, kind: 'paint' }),
  ),

  'round-request': asStudent(({ classroom }, seat, payload) =>
    classroom.studentActions.requestInRound(seat, payload),
  ),

  'merge-cell': asStudent(({ classroom }, seat, choice) =>
    classroom.studentActions.requestOnCanvas(seat, { ...choice, kind: 'merge-cell' }),
  ),

  plan: asStudent(({ classroom }, seat, plan) =>
    classroom.studentActions.requestOnCanvas(seat, { ...plan, kind: 'plan' }),
  ),

  'switch-node': asStudent(({ classroom }, seat, { isOn }) =>
    classroom.studentActions.requestOnCanvas(seat, { isOn, kind: 'switch-node' }),
  ),

  journey: asStudent(({ classroom }, seat, request) => classroom.studentActions.journey(seat, request)),

  rename: asStudent(({ classroom }, seat, { name }) => classroom.studentActions.rename(seat, name)),

  identify: asStudent(({ classroom }, seat, { studentId }) =>
    classroom.studentActions.identify(seat, studentId),
  ),

  leave: asStudent(async (visitor, seat, { keepMarks = false }) => {
    const answer = await visitor.classroom.studentActions.leave(seat, keepMarks);
    if (answer.ok) {
      visitor.person = null;
      visitor.joining = undefined;
    }
    return answer;
  }),

  digest: asStudent((_, { seated, person, node }, payload) => {
    return { ok: true, agrees: seated.cluster.report(person, node, payload) };
  }),

  command({ classroom, connection }, { ref, command }) {
    return classroom.instructorActions.command(connection, command, ref);
  },

  async step(visitor, { by }) {
    const cluster = clusterOf(visitor);
    if (!cluster.sequencer.simulation.class.held)
      return refusal('refused', 'time is not paused', 'not-paused');
    return { ok: true, now: await cluster.step(by) };
  },

  async people(visitor, action) {
    const answer = await visitor.classroom.instructorActions.managePeople(visitor.connection, action);
    return answer.ok ? { ok: true } : answer;
  },

  async show(visitor, { at, screensOnly }) {
    const answer = await clusterOf(visitor).showing.show(at, screensOnly);
    return answer.ok ? { ok: true } : answer;
  },

  bots(visitor, { load }) {
    visitor.classroom.instructorActions.setBotLoad(load);
    return { ok: true };
  },

  async rotate(visitor) {
    return { ok: true, secret: await visitor.classroom.consoles.rotate(visitor.connection) };
  },

  async kill({ classroom, signIn }, payload) {
    const { killServer } = classroom.instructorActions;
    if (killServer === null)
      return refusal(
        'refused',
        'killing this server is disabled: see KILLABLE in docs/operating/configuration.md',
        'kill-disabled',
      );
    if (signIn.isRequired && !(await signIn.isValidToken(payload.signIn ?? '')))
      return refusal(
        'not-allowed',
        'Sign in with the teacher password to kill the server.',
        'kill-needs-password',
      );
    killServer();
    return { ok: true };
  },

  async cue(visitor, { ref, cue }) {
    const answer = await visitor.classroom.cues.run(cue, ref);
    return answer.ok ? { ok: true } : answer;
  },

  'turn-page': ({ classroom }, { item, page }) => classroom.slideActions.turnPage(item, page),

  'show-earlier': ({ classroom }, { position }) => classroom.slideActions.showEarlier(position),

  async everywhere(visitor, { ref, command }) {
    if (command.kind === 'undo') return refusal('refused', 'kind: undo applies to one cluster only');
    return visitor.classroom.instructorActions.commandAll(command, ref);
  },

  look(visitor, { cluster }) {
    const answer = visitor.classroom.screenSessions.selectCluster(visitor.connection, cluster);
    return answer.ok ? { ok: true } : answer;
  },

  resync({ classroom, connection }) {
    classroom.screenSessions.selectedCluster(connection).cluster.subscribers.resync(connection);
    return { ok: true };
  },

  mute({ classroom, connection }) {
    classroom.screenSessions.selectedCluster(connection).cluster.subscribers.mute(connection);
    return { ok: true };
  },

  ping: ({ slowAfterMs }) => ({ ok: true, slowAfterMs }),
};

async function takeSeat(
  visitor: Visitor,
  { ref, ...applicant }: ClientPayload<'join'>,
): Promise<ClientReply<'join'>> {
  const joined = await visitor.classroom.studentSessions.join(visitor.connection, ref, applicant);
  if (!joined.ok) return joined;
  const { person, ...answer } = joined;
  visitor.person = person;
  return answer;
}

/**
 * A handler for the seat that this socket currently holds. A student's older socket may not know that it was replaced.
 */
function asStudent<Payload, Reply>(
  handle: (visitor: Visitor, seat: Seat, payload: Payload) => Reply,
): (visitor: Visitor, payload: Payload) => Reply | Refusal {
  return (visitor, payload) => {
    const { person, classroom, connection } = visitor;
    const seat = person === null ? null : classroom.studentSessions.seatOf(person, connection);
    return seat === null ? NO_SEAT : handle(visitor, seat, payload);
  };
}

/** The cluster that a console shows. */
function clusterOf({ classroom, connection }: Visitor) {
  return classroom.screenSessions.selectedCluster(connection).cluster;
}
