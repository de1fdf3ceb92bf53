import { randomUUID } from 'node:crypto';
import { io, type Socket } from 'socket.io-client';
import { randomAt } from '#shared/base/random.ts';
import { classroomOf } from '#shared/classroom/recording-id.ts';
import { parseRoomCode } from '#shared/classroom/room-code.ts';
import type { OperationRequest } from '#shared/sim/operation.ts';
import type { PresenterNotes, Slide } from '#shared/teaching/slide.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import type { ClientEventName, ClientPayload, ServerPayload } from '#shared/wire/events.ts';
import type { SlideCue } from '#shared/wire/slides.ts';
import type { Phone } from './check-phones.ts';
import type { Server } from './server.ts';

type Room = {
  readonly id: string;
  readonly code: string;
  readonly secret: string;
  readonly screenUrl: string;
  readonly consoleUrl: string;
};
type Reply = {
  readonly ok: boolean;
  readonly message?: string;
  readonly node?: string;
  readonly token?: string;
};
export type SentEvent = readonly [name: string, payload: unknown];
/** What a student has been sent. */
export type StudentFeed = Pick<Phone, 'node' | 'activity'> & { readonly events: readonly SentEvent[] };
type Student = {
  readonly socket: Socket;
  readonly node: string;
  readonly token: string;
  readonly events: SentEvent[];
};

/** A teacher and students on real sockets. Students play each card as soon as they get it, and make each decision at once. */
export class SimulatedClass {
  readonly room: Room;
  readonly #server: Server;
  readonly #teacher: Socket;
  readonly #students: Student[] = [];
  readonly #sockets: Socket[] = [];
  readonly #activities = new Map<Socket, Phone['activity']>();
  #view: ServerPayload<'slide'> = { slide: null, notes: null };
  #question = 0;

  /** `lesson`: the content of a lesson file. Throws with the server's message if it is refused. */
  static async open(server: Server, lesson: unknown, language?: string): Promise<SimulatedClass> {
    const request = fetch(`${server.origin}/api/classrooms`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ lesson, language }),
    });
    const response = await server.clock.during('the class to open', request);
    const body = (await response.json()) as Room & { readonly error?: { readonly message: string } };
    if (body.error !== undefined) throw new Error(body.error.message);
    const opened = new SimulatedClass(server, body);
    await server.clock.during(
      'the first slide',
      new Promise((resolve) => opened.#teacher.once('slide', resolve)),
    );
    return opened;
  }

  private constructor(server: Server, room: Room) {
    this.#server = server;
    this.room = room;
    this.#teacher = this.#connect({ role: 'instructor', secret: room.secret });
    this.#teacher.on('slide', (view: ServerPayload<'slide'>) => (this.#view = view));
    this.#teacher.on('question', ({ question }: ServerPayload<'question'>) => {
      this.#question = question?.number ?? 0;
    });
  }

  get view(): { readonly slide: Slide; readonly notes: PresenterNotes } {
    const { slide, notes } = this.#view;
    if (slide === null || notes === null) throw new Error('the class has no lesson');
    return { slide, notes };
  }

  /** A lesson's act may begin again with new seats, so these are looked up on the server. */
  get phones(): Phone[] {
    const classroom = this.#server.registry.classroomOf(classroomOf(this.room.id));
    return this.#students.flatMap(({ socket, token }) => {
      const place = classroom?.stored.roster.placeOf(classroom.stored.roster.find(token) ?? '');
      const activity = this.#activities.get(socket) ?? null;
      const clusters = classroom?.act.clusters ?? [];
      const cluster = clusters.find(({ id }) => id === place?.cluster);
      return place && cluster
        ? [
            {
              node: place.node,
              cluster: clusters.indexOf(cluster) + 1,
              activity,
              simulation: cluster.sequencer.simulation,
            },
          ]
        : [];
    });
  }

  /** For the first student at each node, the events since the previous call. They are kept only if `admit` was told to. */
  takeFeeds(): StudentFeed[] {
    const feeds = this.#students.map(({ socket, node, events }) => ({
      node,
      activity: this.#activities.get(socket) ?? null,
      events: events.splice(0),
    }));
    return feeds
      .filter(({ node }, index) => feeds.findIndex((first) => first.node === node) === index)
      .sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }));
  }

  async admit(count: number, keepsEvents = false): Promise<void> {
    const joins = Array.from({ length: count }, async (_, index) => {
      const socket = this.#connect({ role: 'student', token: null, resume: null });
      const events: SentEvent[] = [];
      if (keepsEvents) socket.onAny((name: string, payload: unknown) => events.push([name, payload]));
      let played = '';
      let moves = 0;
      socket.on('activity', ({ activity }: ServerPayload<'activity'>) => {
        this.#activities.set(socket, activity);
        const card = activity?.card ?? null;
        if (card === null || card.ref === played) return;
        played = card.ref;
        socket.emit('operate', { ref: card.ref, request: card.request });
      });
      let decided = '';
      socket.on('turn', ({ turn: { open } }: ServerPayload<'turn'>) => {
        if (open === null || open.id === decided) return;
        decided = open.id;
        // Made-up moves, so that clusters differ: mostly the first option, and sometimes each of the others.
        const option = open.options[[1, 2][randomAt(index, ++moves) % 5] ?? 0] ?? open.options[0];
        socket.emit('decide', { ref: randomUUID(), decision: open.id, option });
      });
      const { node = '', token = '' } = await sendRequest(socket, 'join', {
        ref: randomUUID(),
        name: `Student ${index + 1}`,
      });
      await sendRequest(socket, 'confirm', {});
      this.#students.push({ socket, node, token, events });
    });
    await this.#server.clock.during('students to join', Promise.all(joins));
  }

  /** `answerOf` gives the answer of each student, by their index. */
  async vote(answerOf: (student: number) => number): Promise<void> {
    const votes = this.#students.map(({ socket }, index) =>
      sendRequest(socket, 'answer', { question: this.#question, choice: answerOf(index) }),
    );
    await this.#server.clock.during('the votes', Promise.all(votes));
  }

  /** Everybody who has this node sends the request. */
  async send(node: string, request: OperationRequest): Promise<void> {
    const senders = this.#students.filter((student) => student.node === node);
    const requests = senders.map(({ socket }) =>
      sendRequest(socket, 'operate', { ref: randomUUID(), request }),
    );
    await this.#server.clock.during('requests to be accepted', Promise.all(requests));
  }

  async move(move: SlideCue['move'], branch?: number): Promise<void> {
    const { slide, notes } = this.view;
    const cue = { kind: 'slide', move, act: notes.act, from: slide.index, branch } as const;
    await this.#server.clock.during(
      `the move "${move}"`,
      sendRequest(this.#teacher, 'cue', { ref: randomUUID(), cue }),
    );
  }

  /** Ends the class, so that its clusters take no time from the next one. */
  async end(): Promise<void> {
    const ending = sendRequest(this.#teacher, 'everywhere', { ref: randomUUID(), command: { kind: 'end' } });
    await this.#server.clock.during('the class to end', ending);
  }

  disconnect(): void {
    for (const socket of this.#sockets) socket.close();
  }

  #connect(hello: object): Socket {
    const socket = io(this.#server.origin, {
      transports: ['websocket'],
      forceNew: true,
      query: { room: parseRoomCode(this.room.code) },
      auth: { wire: WIRE_VERSION, ...hello },
    });
    this.#sockets.push(socket);
    return socket;
  }
}

async function sendRequest<E extends ClientEventName>(
  socket: Socket,
  event: E,
  payload: ClientPayload<E>,
): Promise<Reply> {
  const reply = (await socket.emitWithAck<ClientEventName>(event, payload)) as Reply;
  if (!reply.ok) throw new Error(`${event} was refused: ${reply.message ?? ''}`);
  return reply;
}
