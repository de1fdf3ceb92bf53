import * as v from 'valibot';
import { drawBelow, newSecret } from '#server/base/secrets.ts';
import { setupFrom } from '#server/classrooms/setup/class-setup.ts';
import { readConfig } from '#server/config.ts';
import { createApi, type Api } from '#server/http/api.ts';
import { startInlineThread } from '#server/jobs/inline-thread.ts';
import { createLog } from '#server/monitoring/create-log.ts';
import { createService, type Service } from '#server/service.ts';
import type { Gateway } from '#server/sockets/gateway.ts';
import { HANDLERS } from '#server/sockets/handlers.ts';
import { ChunkFiles, chunkStore } from '#server/solo/chunk-store.ts';
import { LOCAL_ADDRESS, LocalClient } from '#server/solo/local-client.ts';
import { SILENT_CLUSTER_GAUGE, SILENT_SOCKET_GAUGE } from '#server/solo/silent-gauges.ts';
import { failInvariant } from '#shared/base/assert.ts';
import type { SetupId } from '#shared/boards/boards.ts';
import { setupForm, setupOf } from '#shared/boards/setups.ts';
import { SAMPLE_CLASS } from '#shared/classroom/recording-id.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { ClusterSetup } from '#shared/recording/cluster-setup.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import type { ClientEventName, ClientPayload, ServerEventName, ServerPayload } from '#shared/wire/events.ts';
import { SteppedClock, STEP_MS } from '../storyboard/stepped-clock.ts';

const OPENED = Date.UTC(2026, 8, 1, 8);
/** Long enough for every screen to show the result of a press. */
const PRESS_MS = 600;

/** A connection that keeps the latest payload of each event, as a page does. */
export class Screen {
  readonly #latest = new Map<string, unknown>();
  readonly client = new LocalClient((message) => {
    if (message.kind === 'event') this.#latest.set(message.event, message.payload);
  });

  latest<E extends ServerEventName>(event: E): ServerPayload<E> {
    if (!this.#latest.has(event)) throw new Error(`no "${event}" event has arrived`);
    return this.#latest.get(event) as ServerPayload<E>;
  }

  /** Throws if the service refuses it. */
  async send<E extends ClientEventName>(event: E, payload: ClientPayload<E>): Promise<void> {
    const reply = (await this.client.request(event, payload)) as { ok: boolean; message?: string };
    if (!reply.ok) throw new Error(`${event} ${JSON.stringify(payload)} was refused: ${reply.message ?? ''}`);
  }
}

/** What a bot does at one moment. It may decide to do nothing. */
export type Tap = () => Promise<void> | undefined;

/** A teacher and students on the real classroom service, with a stepped clock and a store in memory. */
export class BotClass {
  readonly clock = new SteppedClock(OPENED);
  readonly teacher = new Screen();
  readonly students: Screen[] = [];
  readonly #service: Service;
  readonly #api: Api;
  #gateway!: Gateway;
  #keys = { code: '', secret: '' };

  private constructor() {
    const { clock } = this;
    const deps = { config: readConfig({}), clock, log: createLog('error') };
    this.#service = createService({
      ...deps,
      store: chunkStore(new ChunkFiles([], () => Promise.resolve()), clock),
      startThread: startInlineThread,
      sharing: null,
      classroomGauge: SILENT_CLUSTER_GAUGE,
      gauge: SILENT_SOCKET_GAUGE,
      handlers: HANDLERS,
      joinUrls: () => [],
      transport: (gateway) => {
        this.#gateway = gateway;
        return { close: () => Promise.resolve() };
      },
    });
    const { registry, guard, signIn, operator, library, pool } = this.#service;
    const alone = { owners: null, monitor: null, tunnel: null, overload: () => null };
    this.#api = createApi({ ...deps, registry, guard, signIn, operator, library, pool, ...alone });
  }

  static async open(setup: SetupId, students: number): Promise<BotClass> {
    const room = new BotClass();
    const form = {
      ...v.parse(ClusterSetup, setupForm(setupOf(setup), students)),
      overflow: 'share',
    } as const;
    const limits = { cluster: students, classroom: students };
    const { header, classOptions } = setupFrom(form, limits, OPENED);
    room.#keys = await room.settle(
      room.#service.registry.create({ ...header, id: SAMPLE_CLASS }, classOptions),
    );
    await room.#connect(room.teacher, { role: 'instructor', secret: room.#keys.secret });
    while (room.students.length < students) {
      const student = new Screen();
      await room.#connect(student, { role: 'student', token: null, resume: null });
      await room.settle(
        student.send('join', { ref: newSecret(16), name: `Bot ${room.students.length + 1}` }),
      );
      await room.settle(student.send('confirm', {}));
      room.students.push(student);
    }
    await room.clock.pass(PRESS_MS);
    return room;
  }

  /** Of the current act's first cluster. */
  get simulation(): Simulation {
    const classroom = this.#service.registry.classroomOf(SAMPLE_CLASS) ?? failInvariant('the class is open');
    return classroom.act.first.cluster.sequencer.simulation;
  }

  async cue(cue: ClientPayload<'cue'>['cue']): Promise<void> {
    await this.settle(this.teacher.send('cue', { ref: newSecret(16), cue }));
    await this.clock.pass(PRESS_MS);
  }

  /** Sends them at one instant. */
  async command(...commands: readonly ClientPayload<'command'>['command'][]): Promise<void> {
    const sent = commands.map((command) => this.teacher.send('command', { ref: newSecret(16), command }));
    await this.settle(Promise.all(sent));
    await this.clock.pass(PRESS_MS);
  }

  async startLesson(lesson: string): Promise<void> {
    await this.fetch(`/api/classrooms/${this.#keys.code}/lesson`, { lesson, ref: newSecret(16) });
    await this.clock.pass(PRESS_MS);
  }

  /** Spreads the taps evenly over this time, in random order. */
  async spread(taps: readonly Tap[], ms: number): Promise<void> {
    const start = this.clock.now();
    const waiting = [...taps];
    const sent: Promise<void>[] = [];
    while (this.clock.now() < start + ms) {
      await this.clock.pass(STEP_MS);
      const left = Math.floor(taps.length * Math.max(0, 1 - (this.clock.now() - start) / ms));
      while (waiting.length > left)
        sent.push(Promise.resolve(waiting.splice(drawBelow(waiting.length), 1)[0]?.()));
    }
    await this.settle(Promise.all(sent));
  }

  /** Everybody answers the open question. `weights`: how popular each choice is. */
  async vote(weights: readonly number[]): Promise<void> {
    const question = this.teacher.latest('question').question?.number ?? failInvariant('a question is open');
    const vote = (student: Screen) => () =>
      student.send('answer', { question, choice: drawWeighted(weights) });
    await this.spread(this.students.map(vote), 3000);
  }

  /** Calls the HTTP API as the teacher: a POST if there is a body. Throws unless it succeeds. */
  async fetch(url: string, body?: object): Promise<string> {
    const { status, json, text, stream } = await this.settle(
      this.#api({
        method: body === undefined ? 'GET' : 'POST',
        url,
        authorization: `Bearer ${this.#keys.secret}`,
        address: LOCAL_ADDRESS,
        source: 'in-process',
        signal: new AbortController().signal,
        readJson: () => Promise.resolve(body),
      }),
    );
    const chunks: Uint8Array[] = [];
    for await (const chunk of stream ?? []) chunks.push(Buffer.from(chunk));
    const reply = json === undefined ? (text ?? Buffer.concat(chunks).toString()) : JSON.stringify(json);
    if (status >= 300) throw new Error(`${url} answered ${status}: ${reply}`);
    return reply;
  }

  /** Lets time pass until the work is done. Unlike the clock's `during`, it depends on no real time. */
  async settle<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([work]).then(() => (isSettled = true));
    await this.clock.until('the service', () => isSettled);
    return work;
  }

  async close(): Promise<void> {
    await this.settle(this.#service.drain());
    await this.#service.close();
  }

  async #connect({ client }: Screen, hello: object): Promise<void> {
    const refusal = await this.settle(
      client.connect(this.#gateway, this.#keys.code, { wire: WIRE_VERSION, ...hello }),
    );
    if (refusal !== null) throw new Error(`a connection was refused: ${refusal}`);
  }
}

export function drawFrom<T>(items: readonly T[]): T {
  return items[drawBelow(items.length)] ?? failInvariant('there is something to choose from');
}

/** An index of `weights`. */
export function drawWeighted(weights: readonly number[]): number {
  return drawFrom(weights.flatMap((weight, index) => Array<number>(weight).fill(index)));
}

export const CUT = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false } as const;
export const HEAL = { kind: 'heal', between: null } as const;
