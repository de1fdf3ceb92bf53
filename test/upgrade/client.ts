import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { io, type Socket } from 'socket.io-client';

/*
 * A client as a third party would have written it against a release: HTTP and socket contract 5. It imports
 * nothing from the product, so it cannot follow a breaking change by accident.
 */

const WIRE_VERSION = 5;
const TIMEOUT_MS = 120_000;

export const CUT = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false };
export const HEAL = { kind: 'heal', between: null };

export type Room = { code: string; id: string; secret: string };

export class Client {
  /** The latest payload of each event. */
  readonly latest = {};
  readonly socket: Socket;

  constructor(url: string, code: string, auth: object) {
    const options = { transports: ['websocket'], forceNew: true, reconnection: false };
    this.socket = io(url, { ...options, query: { room: code }, auth: { wire: WIRE_VERSION, ...auth } });
    this.socket.onAny((event, payload) => (this.latest[event] = payload));
    this.socket.on('connect_error', (error) => (this.latest['connect_error'] = error.message));
  }

  /** Sends an event, retrying while it is rate-limited. Throws on any other refusal. */
  async send(event: string, payload: object) {
    for (;;) {
      const reply = await this.socket.timeout(TIMEOUT_MS).emitWithAck(event, payload);
      if (reply.ok) return reply;
      if (reply.code !== 'too-fast') throw new Error(`${event} ${JSON.stringify(payload)}: ${reply.message}`);
      await sleep(500);
    }
  }

  /** Waits until the latest payload of an event matches, and returns it. */
  async waitFor(event: string, matches = (_payload) => true) {
    const deadline = performance.now() + TIMEOUT_MS;
    while (!(event in this.latest && matches(this.latest[event]))) {
      if ('connect_error' in this.latest) throw new Error(`refused: ${this.latest['connect_error']}`);
      if (performance.now() > deadline) {
        throw new Error(`timed out waiting for ${event}; the last was ${JSON.stringify(this.latest[event])}`);
      }
      await sleep(20);
    }
    return this.latest[event];
  }

  close(): void {
    this.socket.disconnect();
  }
}

export class Student extends Client {
  /** Chooses the option for each decision as it arrives. Null leaves the decision open. */
  chooseOption: (decision) => string | null = () => null;
  token: string | null;
  /** The node that `join` gave. */
  node: string | null = null;
  readonly #decided = new Set<string>();

  constructor(url: string, code: string, token: string | null = null) {
    super(url, code, { role: 'student', token, resume: null });
    this.token = token;
    this.socket.on('activity', ({ activity }) => {
      const card = activity?.card;
      if (card) this.socket.emit('operate', { ref: card.ref, request: card.request });
    });
    this.socket.on('turn', () => void this.decide());
  }

  /** Makes the open decision, if there is one. */
  async decide(): Promise<void> {
    const open = this.latest['turn']?.turn.open;
    const option = open && !this.#decided.has(open.id) ? this.chooseOption(open) : null;
    if (option === null) return;
    this.#decided.add(open.id);
    await this.send('decide', { ref: randomUUID(), decision: open.id, option });
  }

  async join(name: string, fields: object = {}): Promise<this> {
    const { token, node } = await this.send('join', { ref: randomUUID(), name, ...fields });
    this.token = token;
    this.node = node;
    await this.send('confirm', {});
    await this.waitFor('seat');
    return this;
  }

  operate(request: object) {
    return this.send('operate', { ref: randomUUID(), request });
  }

  async vote(choice: number): Promise<void> {
    const { question } = await this.waitFor('question', ({ question }) => question?.is === 'open');
    await this.send('answer', { question: question.number, choice });
  }
}

export const studentIn = (students: Student[], group: string): Student =>
  students.find(({ latest }) => latest['seat'].class.group === group);

export class Instructor extends Client {
  constructor(url: string, { code, secret }: Room) {
    super(url, code, { role: 'instructor', secret });
  }

  cue(cue: object) {
    return this.send('cue', { ref: randomUUID(), cue });
  }

  commandAll(command: object) {
    return this.send('everywhere', { ref: randomUUID(), command });
  }

  /** Waits for this many virtual milliseconds. */
  async letTimePass(ms: number): Promise<void> {
    const { now } = await this.waitFor('clock');
    await this.waitFor('clock', (clock) => clock.now >= now + ms);
  }

  /** Presses Next as soon as the current slide is over. */
  async nextSlide(): Promise<void> {
    const { slide, notes } = await this.waitFor('slide', ({ notes }) => notes?.next.does === 'slide');
    await this.cue({ kind: 'slide', move: 'next', act: notes.act, from: slide.index });
    await this.waitFor('slide', (next) => next.slide.index > slide.index);
  }

  async finishLesson(): Promise<void> {
    while (this.latest['slide'].slide.index < this.latest['slide'].slide.count - 1) await this.nextSlide();
  }

  /** Advances to the next slide of this kind, and returns its content. */
  async advanceTo(kind: string) {
    do await this.nextSlide();
    while (this.latest['slide'].slide.content.kind !== kind);
    return this.latest['slide'].slide.content;
  }
}

export async function openRoom(url: string, form: object): Promise<Room> {
  const { code, id, secret } = await (await post(`${url}/api/classrooms`, form)).json();
  return { code, id, secret };
}

const authorization = (bearer?: string) => (bearer ? { authorization: `Bearer ${bearer}` } : {});

async function sendJson(method: string, url: string, body: object, bearer?: string): Promise<Response> {
  const headers = { 'content-type': 'application/json', ...authorization(bearer) };
  const response = await fetch(url, { method, headers, body: JSON.stringify(body) });
  if (!response.ok) throw new Error(`${method} ${url}: ${response.status} ${await response.text()}`);
  return response;
}

export const post = (url: string, body: object, bearer?: string) => sendJson('POST', url, body, bearer);
export const patch = (url: string, body: object, bearer?: string) => sendJson('PATCH', url, body, bearer);

export async function get(url: string, bearer?: string): Promise<Response> {
  const response = await fetch(url, { headers: authorization(bearer) });
  if (!response.ok) throw new Error(`GET ${url}: ${response.status}`);
  return response;
}
