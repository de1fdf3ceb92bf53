import type { IncomingMessage } from 'node:http';
import * as v from 'valibot';
import { parseRoomCode } from '#shared/classroom/room-code.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { Hello } from '#shared/wire/events.ts';
import type { ConnectionRefusal } from '#shared/wire/refusals.ts';
import { mayLookUp } from '#server/access/class-access.ts';
import type { Classroom } from '#server/classrooms/classroom.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { RetryableError, TooManyClassrooms } from '#server/registry/not-now.ts';
import type { Registry } from '#server/registry/registry.ts';
import type { CodeGuessLimiter } from '#server/access/code-guess-limiter.ts';
import { StoreError, StoreUnavailable } from '#server/stores/store.ts';

/** The decision on a new connection. */
export type Admission =
  /** `advice` is for the author of a program. A page words the code itself. */
  | { readonly kind: 'refused'; readonly code: ConnectionRefusal; readonly advice?: string }
  /** Admitted only to be told that another server has, or will have, its class. */
  | { readonly kind: 'draining' }
  /** Admitted only to be told that it is blocked. */
  | { readonly kind: 'blocked'; readonly classroom: Classroom }
  | {
      readonly kind: 'student';
      readonly classroom: Classroom;
      readonly person: PersonId | null;
      readonly resume: { readonly run: string; readonly inputs: number } | null;
    }
  | { readonly kind: 'screen'; readonly classroom: Classroom; readonly cluster: string | null }
  | {
      readonly kind: 'instructor';
      readonly classroom: Classroom;
      readonly cluster: string | null;
      readonly secret: string;
    };

/** Pages name their engine, and programs do not. */
const Version = v.object({ wire: v.number(), engine: v.optional(v.unknown()) });

/** Authenticates a client before any state is allocated for it. Runs on every connection, including reconnections. */
export async function admit(
  registry: Registry,
  guard: CodeGuessLimiter,
  address: string,
  room: unknown,
  auth: unknown,
): Promise<Admission> {
  // A page of another version may send a different hello, so the version is parsed separately.
  const version = v.safeParse(Version, auth);
  if (version.success && version.output.wire !== WIRE_VERSION) return refuseVersion(version.output);
  const hello = v.safeParse(Hello, auth);
  if (!hello.success) return refuse('not-allowed');
  const classroom = await findClassroom(registry, guard, address, room, proofIn(hello.output));
  if (classroom === 'draining') return { kind: 'draining' };
  if (typeof classroom === 'string') return refuse(classroom);
  if ((hello.output.engine ?? Infinity) < classroom.act.engine) return refuse('reload');
  switch (hello.output.role) {
    case 'screen':
      return { kind: 'screen', classroom, cluster: hello.output.cluster ?? null };
    case 'instructor': {
      const { secret, cluster = null } = hello.output;
      if (!classroom.stored.keys.isInstructor(secret)) return refuse('not-allowed');
      return { kind: 'instructor', classroom, cluster, secret };
    }
    case 'student': {
      const { token, resume } = hello.output;
      if (token === null) return { kind: 'student', classroom, person: null, resume: null };
      if (classroom.stored.roster.isBlocked(token)) return { kind: 'blocked', classroom };
      const person = classroom.stored.roster.find(token);
      // An invalid token must not silently become a new student: the browser should report it.
      if (person === null) return refuse('not-allowed');
      const hadSeat = classroom.act.seatOf(person) !== null;
      if (!(await classroom.studentSessions.ensureSeat(person))) return { kind: 'draining' };
      // A page that has been open since last week may be given another node.
      return { kind: 'student', classroom, person, resume: hadSeat ? resume : null };
    }
  }
}

async function findClassroom(
  registry: Registry,
  guard: CodeGuessLimiter,
  address: string,
  room: unknown,
  proof: string | null,
): Promise<Classroom | ConnectionRefusal | 'draining'> {
  const code = typeof room === 'string' ? parseRoomCode(room) : null;
  if (code === null) return 'no-room';
  try {
    if (!(await mayLookUp({ registry, guard }, address, code, proof))) return 'crowded';
    const classroom = await registry.find(code);
    if (classroom !== null) return classroom.act.ended ? 'ended' : classroom;
    if ((await registry.idOf(code)) !== undefined) return 'ended';
  } catch (error) {
    if (error instanceof TooManyClassrooms) return 'crowded';
    if (error instanceof RetryableError || error instanceof StoreUnavailable) return 'draining';
    // The page then fetches the reason over HTTP, and reconnects.
    if (error instanceof StoreError) return 'ended';
    throw error;
  }
  await guard.failed(address, code);
  return 'no-room';
}

function proofIn(hello: Hello): string | null {
  if (hello.role === 'screen') return null;
  return hello.role === 'instructor' ? hello.secret : hello.token;
}

function refuse(code: ConnectionRefusal): Admission {
  return { kind: 'refused', code };
}

function refuseVersion({ wire, engine }: v.InferOutput<typeof Version>): Admission {
  if (engine !== undefined) return refuse('reload');
  const advice =
    `this server speaks version ${WIRE_VERSION} of the socket protocol, but the program sent version ${wire}. ` +
    `Check the program against /manual/reference/wire.html on this server, and then send "wire": ${WIRE_VERSION}.`;
  return { kind: 'refused', code: 'reload', advice };
}

/**
 * Checks a connection's origin. Browsers send one except on plain same-origin requests; other programs may send none.
 * `cors` is not enough, because it does not apply to WebSockets.
 */
export function isOwnPage(request: IncomingMessage, allowed: readonly string[]): boolean {
  const { origin, host } = request.headers;
  if (origin === undefined) {
    const site = request.headers['sec-fetch-site'];
    return site === undefined || site === 'same-origin' || site === 'none';
  }
  if (allowed.includes(origin)) return true;
  try {
    return new URL(origin).host === host;
  } catch {
    return false;
  }
}

/**
 * The address at which a browser opened its page, without a path. Null if unknown, as behind a proxy that rewrites the
 * host.
 */
export function pageAddress({ headers }: IncomingMessage): string | null {
  const { origin, host } = headers;
  if (host === undefined) return null;
  try {
    // A polling page sends no origin.
    const page = new URL(origin ?? `http://${host}`);
    return page.host === host ? page.origin : null;
  } catch {
    return null;
  }
}
