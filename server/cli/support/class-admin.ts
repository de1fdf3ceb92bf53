/* What the commands share that act on one class without its key: finding it in a store, or on a running server. */
import * as v from 'valibot';
import { classroomOf } from '#shared/classroom/recording-id.ts';
import { formatRoomCode, parseRoomCode } from '#shared/classroom/room-code.ts';
import { ClassSummary } from '#shared/wire/class-list.ts';
import { REMAINS_HEADER } from '#shared/wire/erasure.ts';
import { isoTime } from '#server/base/clock.ts';
import { ClassroomFile } from '#server/classrooms/state/classroom-file.ts';
import { usageByClass } from '#server/retention/expiry.ts';
import type { Store } from '#server/stores/store.ts';
import { STORE_OPTIONS } from './location.ts';
import { parseArguments, ProgramError, reasonOf, usageOf, type CommandHelp } from './program.ts';

const ANSWER_WITHIN_MS = 15_000;
const Failure = v.object({ error: v.object({ message: v.string() }) });
const Classes = v.object({ classes: v.array(ClassSummary), next: v.nullable(v.string()) });
const Room = v.object({ classroom: v.nullish(v.string()), recording: v.nullable(v.string()) });
const Link = v.object({ code: v.string(), id: v.string(), secret: v.string(), consoleUrl: v.string() });
export type Link = v.InferOutput<typeof Link>;

type ClassArguments = {
  readonly values: { readonly data?: string; readonly redis?: string; readonly server?: string };
  /** A room code or a class ID. */
  readonly wanted: string | undefined;
};

type StoredClasses = {
  readonly classes: { id: string; code: string; name: string | null; touched: string }[];
  /** The IDs of classes whose people file cannot be parsed. */
  readonly damaged: string[];
};

export function readClassArguments(help: CommandHelp, args: string[]): ClassArguments {
  const { values, positionals } = parseArguments(help, args, {
    ...STORE_OPTIONS,
    server: { type: 'string' },
  });
  if (positionals.length > 1 || Object.keys(values).length > 1) throw new ProgramError(2, usageOf(help));
  return { values, wanted: positionals[0] };
}

/** Throws StoreError. */
export async function classesIn(store: Store): Promise<StoredClasses> {
  const found: StoredClasses = { classes: [], damaged: [] };
  for (const { id, touched } of usageByClass(await store.list())) {
    const state = (await ClassroomFile.load(store, id))?.state;
    const code = parseRoomCode(state?.code ?? '');
    if (code !== null)
      found.classes.push({
        id,
        code: formatRoomCode(code),
        name: state?.name ?? null,
        touched: isoTime(touched),
      });
    else if ((await store.readSide(id)) !== undefined) found.damaged.push(id);
  }
  return found;
}

/** Whether `wanted` is this class's ID or room code. */
export function isNamedBy(
  wanted: string,
  { id, code }: { readonly id: string; readonly code: string | null },
): boolean {
  return id === wanted || (code !== null && parseRoomCode(code) === parseRoomCode(wanted));
}

/** A running server, signed in to with INSTRUCTOR_PASSWORD. Failures throw ProgramError. */
export class RunningServer {
  readonly url: string;
  readonly #headers: Record<string, string>;

  private constructor(url: string, token: string) {
    this.url = url;
    this.#headers = { authorization: `Bearer ${token}` };
  }

  static async signIn(address: string): Promise<RunningServer> {
    const url = address.replace(/\/$/, '');
    if (!/^https?:\/\/[^@]+$/.test(url))
      throw new ProgramError(2, '--server must be a URL such as https://class.example');
    const password = process.env['INSTRUCTOR_PASSWORD'] ?? '';
    if (password === '')
      throw new ProgramError(2, "Set INSTRUCTOR_PASSWORD to the server's teacher password.");
    const { token } = await send(`${url}/api/sign-in`, v.object({ token: v.string() }), {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ password }),
    });
    return new RunningServer(url, token);
  }

  async classes(): Promise<Pick<ClassSummary, 'id' | 'name' | 'touched' | 'lessons'>[]> {
    const classes = [];
    for (let after: string | null = ''; after !== null;) {
      const page: v.InferOutput<typeof Classes> = await send(
        `${this.url}/api/classes?after=${after}`,
        Classes,
        {
          headers: this.#headers,
        },
      );
      classes.push(...page.classes.map(({ id, name, touched, lessons }) => ({ id, name, touched, lessons })));
      after = page.next;
    }
    return classes;
  }

  /** `wanted`: a room code or a class ID. */
  async issueLink(wanted: string): Promise<Link> {
    const code = parseRoomCode(wanted);
    const room = code === null ? null : await send(`${this.url}/api/classrooms/${code}`, Room);
    const id = encodeURIComponent(classroomOf(room?.classroom ?? room?.recording ?? wanted));
    return send(`${this.url}/api/classes/${id}/link`, Link, { method: 'POST', headers: this.#headers });
  }

  async deleteClass({ id, secret }: Link): Promise<{ remainsOnDisk: boolean }> {
    const headers = { authorization: `Bearer ${secret}` };
    const url = `${this.url}/api/classes/${id}`;
    const response = await reach(url, { method: 'DELETE', headers });
    await readReply(url, response, v.null());
    return { remainsOnDisk: response.headers.has(REMAINS_HEADER) };
  }
}

async function send<T>(url: string, schema: v.GenericSchema<unknown, T>, request?: RequestInit): Promise<T> {
  return readReply(url, await reach(url, request), schema);
}

function reach(url: string, request?: RequestInit): Promise<Response> {
  return fetch(url, { ...request, signal: AbortSignal.timeout(ANSWER_WITHIN_MS) }).catch((error: unknown) => {
    throw new ProgramError(2, `Cannot reach ${url}: ${reasonOf((error as Error).cause ?? error)}`);
  });
}

async function readReply<T>(
  url: string,
  response: Response,
  schema: v.GenericSchema<unknown, T>,
): Promise<T> {
  const body: unknown = response.status === 204 ? null : await response.json().catch(() => undefined);
  if (v.is(Failure, body)) throw new ProgramError(response.status === 404 ? 1 : 2, body.error.message);
  const parsed = v.safeParse(schema, body);
  if (!parsed.success)
    throw new ProgramError(2, `${url} is not a Quorum Call server (status ${response.status}).`);
  return parsed.output;
}
