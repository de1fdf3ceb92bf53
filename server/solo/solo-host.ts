import { parseRoomCode } from '../../shared/classroom/room-code.ts';
import { planOf } from '../../shared/teaching/plan.ts';
import { contentVersion } from '../../shared/teaching/student-copy.ts';
import { WIRE_VERSION } from '../../shared/wire/event.ts';
import type { ClientEventName, ClientPayload, ClientReply } from '../../shared/wire/events.ts';
import type {
  ClassKeys,
  FetchReply,
  FetchRequest,
  FileChange,
  StartMessage,
  StartRequest,
  WorkerRequest,
} from '../../shared/wire/solo.ts';
import type { Clock } from '../clock.ts';
import { readConfig } from '../config.ts';
import { createApi, type Api } from '../http/api.ts';
import type { StartThread } from '../jobs/thread.ts';
import type { Log } from '../log.ts';
import { newSecret } from '../secrets.ts';
import { createService, type Service } from '../service.ts';
import type { Gateway } from '../sockets/gateway.ts';
import { HANDLERS } from '../sockets/handlers.ts';
import { ChunkFiles, chunkStore } from './chunk-store.ts';
import { LOCAL_ADDRESS, LocalClient, servePort } from './local-client.ts';
import { phonesFor } from './phones.ts';
import type { Port } from './port.ts';
import { SILENT_CLUSTER_GAUGE, SILENT_SOCKET_GAUGE } from './silent-gauges.ts';

/** Written last, so a class whose opening was interrupted is opened again. */
const KEYS_FILE = 'keys';

const NEWCOMER = { wire: WIRE_VERSION, role: 'student', token: null, resume: null } as const;

/** The API did not accept the lesson or form. */
class Refused extends Error {
  override readonly name = 'Refused';
}

/** Runs the classroom service for one class whose screens are all in one tab. */
export class SoloHost {
  readonly #files: ChunkFiles;
  readonly #service: Service;
  readonly #api: Api;
  #gateway!: Gateway;

  /** `port`: the one that came with `request`. */
  constructor(request: StartRequest, port: Port, clock: Clock, log: Log, startThread: StartThread) {
    const config = readConfig({});
    const post = (message: StartMessage): void => port.postMessage(message);
    const unsaved: (() => void)[] = [];
    port.onmessage = () => unsaved.shift()?.();
    const save = (change: FileChange): Promise<void> =>
      new Promise((resolve) => {
        unsaved.push(resolve);
        post({ kind: 'write', change });
      });
    this.#files = new ChunkFiles(request.chunks, save);
    this.#service = createService({
      config,
      clock,
      log,
      store: chunkStore(this.#files, clock),
      startThread,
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
    const { registry, guard, signIn, library, pool } = this.#service;
    const alone = { owners: null, monitor: null, overload: () => null };
    this.#api = createApi({ config, clock, log, registry, guard, signIn, library, pool, ...alone });
    this.#service.start();
    this.#start(request).then(
      async (keys) => post({ kind: 'started', keys, lessonVersion: await this.#lessonVersion(keys) }),
      (error: unknown) => {
        const message = error instanceof Error ? error.message : String(error);
        post({ kind: 'failed', isRefused: error instanceof Refused, message });
      },
    );
  }

  async receive(request: Exclude<WorkerRequest, StartRequest>, port: Port): Promise<void> {
    if (request.kind === 'connect') return servePort(this.#gateway, request, port);
    port.postMessage(await this.#fetch(request));
    port.close();
  }

  async close(): Promise<void> {
    await this.#service.drain();
    await this.#service.close();
  }

  async #start(request: StartRequest): Promise<ClassKeys> {
    const stored = this.#files.read(KEYS_FILE);
    if (stored === undefined) return this.#open(request);
    const keys = JSON.parse(stored) as ClassKeys;
    // Holds the seats until the phones have loaded and take over, so that no bot plays for them meanwhile.
    await Promise.all(
      keys.tokens.map((token) => new LocalClient().connect(this.#gateway, keys.code, { ...NEWCOMER, token })),
    );
    return keys;
  }

  async #open({ opening, phonesMin }: StartRequest): Promise<ClassKeys> {
    const request = { method: 'POST', url: '/api/classrooms', authorization: undefined };
    const reply = await this.#fetch({ ...request, body: JSON.stringify(opening) });
    const body: unknown = JSON.parse(reply.parts.join(''));
    if (reply.status !== 201) throw new Refused((body as { error: { message: string } }).error.message);
    const opened = body as { readonly code: string; readonly secret: string };
    const code = parseRoomCode(opened.code);
    const classroom = code === null ? null : await this.#service.registry.find(code);
    if (code === null || classroom === null) throw new Error('the class was not opened');
    const nodes = classroom.act.first.cluster.sequencer.simulation.header.nodes.length;
    const lesson = classroom.stored.lesson.position?.lesson;
    const wanted = Math.max(phonesMin, lesson === undefined ? 0 : phonesFor(planOf(lesson), nodes));
    const tokens: string[] = [];
    while (tokens.length < Math.min(nodes, wanted)) {
      // Stays connected until its phone takes over.
      const phone = new LocalClient();
      await phone.connect(this.#gateway, code, NEWCOMER);
      const name = `Phone ${tokens.length + 1}`;
      tokens.push((await demand(phone, 'join', { ref: newSecret(16), name })).token);
      await demand(phone, 'confirm', {});
    }
    const keys = { code, secret: opened.secret, tokens };
    // One person works at their own pace: no bot may take over a card or a decision.
    const teacher = new LocalClient();
    await teacher.connect(this.#gateway, code, {
      wire: WIRE_VERSION,
      role: 'instructor',
      secret: keys.secret,
    });
    await demand(teacher, 'cue', { ref: newSecret(16), cue: { kind: 'decision-limit', seconds: null } });
    teacher.close();
    await this.#files.write(KEYS_FILE, JSON.stringify(keys));
    return keys;
  }

  async #lessonVersion(keys: ClassKeys): Promise<string | null> {
    const code = parseRoomCode(keys.code);
    const classroom = code === null ? null : await this.#service.registry.find(code).catch(() => null);
    const lesson = classroom?.stored.lesson.position?.lesson;
    return lesson === undefined ? null : contentVersion(lesson);
  }

  async #fetch({ method, url, authorization, body }: Omit<FetchRequest, 'kind'>): Promise<FetchReply> {
    const {
      status,
      headers = {},
      json,
      text = '',
      stream,
    } = await this.#api({
      method,
      url,
      authorization,
      address: LOCAL_ADDRESS,
      signal: new AbortController().signal,
      readJson: () => Promise.resolve(body === undefined ? undefined : (JSON.parse(body) as unknown)),
    });
    const parts: (string | Uint8Array)[] = [json === undefined ? text : JSON.stringify(json)];
    for await (const chunk of stream ?? []) parts.push(chunk);
    return { status, headers, parts };
  }
}

async function demand<E extends ClientEventName>(
  client: LocalClient,
  event: E,
  payload: ClientPayload<E>,
): Promise<Extract<ClientReply<E>, { ok: true }>> {
  const answer = (await client.request(event, payload)) as {
    readonly ok: boolean;
    readonly message?: string;
  };
  if (!answer.ok) throw new Error(`${event}: ${answer.message}`);
  return answer as Extract<ClientReply<E>, { ok: true }>;
}
