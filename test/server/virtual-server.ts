import { vi } from 'vitest';
import { ClassroomFile } from '#server/classrooms/state/classroom-file.ts';
import type { ClassroomState } from '#server/classrooms/state/classroom-state.ts';
import { readConfig } from '#server/config.ts';
import { createApi } from '#server/http/api.ts';
import { createLog } from '#server/monitoring/create-log.ts';
import { createService } from '#server/service.ts';
import { HANDLERS } from '#server/sockets/handlers.ts';
import { LocalClient } from '#server/solo/local-client.ts';
import { SILENT_CLUSTER_GAUGE, SILENT_SOCKET_GAUGE } from '#server/solo/silent-gauges.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { FakeClock } from '../support/clock.ts';
import { startTestThread } from '../support/threads.ts';
import { Medium, openMemoryStore } from '../teaching/memory-store.ts';

type Client = { connection?: LocalClient; token: string | null; readonly latest: object };

/** One class behind the real routes and gateway, on a virtual clock and a store in memory. */
export class VirtualServer {
  readonly medium = new Medium();
  /** What the server logged as an error. */
  readonly errors: string[] = [];
  readonly teacher: Client = { token: null, latest: {} };
  students: Client[] = [];
  joins = 0;
  clock = new FakeClock();
  code = '';
  id = '';
  /** What `state` returned last. */
  lastState: ClassroomState;
  #secret = '';
  #store;
  #service;
  #gateway;
  #api;

  async openClass(body: object): Promise<void> {
    this.#start();
    const { status, json } = await this.fetch('POST', '/api/classrooms', body);
    if (status !== 201) throw new Error(JSON.stringify(json));
    [this.code, this.id, this.#secret] = [json.code, json.id, json.secret];
    await this.#connect(this.teacher);
    await this.state();
  }

  /** The class's state in the server's memory. */
  async state(): Promise<ClassroomState> {
    const stored = await this.#settle(this.#service.registry.read(this.id));
    // Its sections keep the file to themselves.
    const reads = vi.spyOn(ClassroomFile.prototype, 'state', 'get');
    void stored?.code;
    this.lastState = reads.mock.results[0]?.value;
    reads.mockRestore();
    return this.lastState;
  }

  async addStudent(): Promise<Client> {
    const student = { token: null, latest: {} };
    this.students.push(student);
    await this.#connect(student);
    return student;
  }

  dropStudent(student: Client): void {
    student.connection.close();
    this.students = this.students.filter((other) => other !== student);
  }

  /** Null if the client has been sent away for good. */
  async send(client: Client, event: string, payload: object) {
    if (!client.connection.open && !(await this.#connect(client))) return null;
    const reply = client.connection.request(event, JSON.parse(JSON.stringify(payload)));
    return this.#settle(reply, () => !client.connection.open);
  }

  fetch(method: string, url: string, body: object = {}) {
    const readJson = async () => JSON.parse(JSON.stringify(body));
    const { signal } = new AbortController();
    const authorization = `Bearer ${this.#secret}`;
    return this.#settle(
      this.#api({ method, url, authorization, address: 'local', source: 'in-process', signal, readJson }),
    );
  }

  async restart(how: 'kill' | 'stop', hoursLater = 0): Promise<void> {
    if (how === 'stop') await this.#settle(this.#service.drain());
    this.#store.kill();
    // The timers of the previous life stay behind on its clock.
    this.clock = new FakeClock(this.clock.wall() + hoursLater * 3_600_000);
    this.#start();
    for (const client of [this.teacher, ...this.students]) await this.#connect(client);
  }

  async close(): Promise<void> {
    await this.#settle(this.#service.drain());
    await this.#service.close();
  }

  #start(): void {
    const { clock } = this;
    const config = readConfig({});
    const log = createLog('error', { write: (line) => void this.errors.push(line) });
    this.#store = openMemoryStore(this.medium);
    this.#service = createService({
      config,
      clock,
      log,
      store: this.#store,
      startThread: startTestThread,
      sharing: null,
      classroomGauge: SILENT_CLUSTER_GAUGE,
      gauge: SILENT_SOCKET_GAUGE,
      handlers: HANDLERS,
      joinUrls: (code) => [`http://192.168.1.2:3000/j/${code}`],
      transport: (gateway) => {
        this.#gateway = gateway;
        return { close: async () => undefined };
      },
    });
    const alone = { owners: null, monitor: null, tunnel: null, overload: () => null };
    this.#api = createApi({ ...this.#service, config, clock, log, ...alone });
  }

  async #connect(client: Client): Promise<boolean> {
    const hello =
      client === this.teacher
        ? { role: 'instructor', secret: this.#secret }
        : { role: 'student', token: client.token, resume: null };
    const connection = new LocalClient(({ event, payload }) => (client.latest[event] = payload));
    client.connection = connection;
    const refusal = await this.#settle(
      connection.connect(this.#gateway, this.code, { wire: WIRE_VERSION, ...hello }),
    );
    if (refusal === null) return true;
    if (client === this.teacher)
      throw new Error(`the class does not open: ${refusal} ${this.errors.join('')}`);
    this.dropStudent(client);
    return false;
  }

  /** Lets virtual time pass until a promise is settled. Real time passes too, in which lessons are loaded from disk. */
  async #settle<T>(promise: Promise<T>, isAbandoned = () => false): Promise<T | null> {
    let isSettled = false;
    const note = () => (isSettled = true);
    promise.then(note, note);
    for (let turns = 0; turns < 20_000; turns++) {
      await new Promise((resolve) => (turns < 20 ? setImmediate(resolve) : setTimeout(resolve, 1)));
      if (isSettled) return promise;
      if (isAbandoned()) return null;
      await this.clock.pass(20);
    }
    throw new Error('a request was never answered');
  }
}
