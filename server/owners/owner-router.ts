import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { RoomCode } from '../../shared/classroom/room-code.ts';
import { sleep, type Clock } from '../clock.ts';
import { addressOf, believe } from '../guard.ts';
import type { Owner, SharedOwners } from './owners.ts';
import { nameIn, type Named } from './named.ts';
import { MISDIRECTED, PASSED_ON, Pipes, type Outcome, type Passed } from './proxy.ts';
import { peekBody } from './peek-body.ts';

/** Longest body that a request about a class can have: a lesson of one's own. */
const BODY_MAX = 131_072;
/** So long a request waits for a class whose owner does not answer: by then another process may have it. */
const TIMEOUT_MS = 6000;
const AGAIN_AFTER_MS = 100;
/** Codes that are remembered with their classes. A code never stands for another one. */
const CODES_MAX = 10_000;
/** Lines that end without a word, before the browser is told to try again. */
const CUTS_MAX = 3;
/** An owner that was found stays one for so long without another look: it says so when it is not. */
const FRESH_MS = 1000;
/** Whether the owners that are passed on to are still owners is looked at as often as they say that they are. */
const CHECK_EVERY_MS = 1000;

export interface OwnerRouterDeps {
  readonly owners: SharedOwners;
  readonly clock: Clock;
  readonly trustedProxies: number;
  /** The class that a code stands for; undefined when it stands for nothing. Throws StoreError. */
  readonly idOf: (code: RoomCode) => Promise<string | undefined>;
  /** Whether this process serves the class now. */
  readonly isOpen: (id: string) => boolean;
  /** Has this process serve a class that nobody has, if it can. */
  readonly open: (code: RoomCode) => Promise<unknown>;
}

type Target = Omit<Passed, 'request'>;

/** How a request is handled: here, or by the owner; and what is said when neither can be. */
type Way = {
  readonly here: () => void;
  readonly pass: (to: Target) => Promise<Outcome>;
  readonly refuse: (status: number) => void;
  /** Whether the browser waits no more. */
  readonly isGone: () => boolean;
};

/**
 * Stands before everything that a server answers, and passes what concerns the class of another process on to it. One
 * hop at most: what was passed on is answered here, or told to be misdirected.
 */
export class OwnerRouter {
  readonly #deps: OwnerRouterDeps;
  readonly #pipes = new Pipes();
  readonly #found = new Map<string, { readonly owner: Owner; readonly at: number }>();
  readonly #ids = new Map<RoomCode, string>();
  readonly #cancelChecks: () => void;

  constructor(http: Server, deps: OwnerRouterDeps) {
    this.#deps = deps;
    const inside = { request: http.listeners('request'), upgrade: http.listeners('upgrade') };
    http.removeAllListeners('request').removeAllListeners('upgrade');
    http.on('request', (request: IncomingMessage, response: ServerResponse) => {
      const here = () => inside.request.forEach((listener) => void listener.call(http, request, response));
      void this.#handle(request, this.#requestWay(request, response, here));
    });
    http.on('upgrade', (request: IncomingMessage, line: Socket, head: Buffer) => {
      const here = () => inside.upgrade.forEach((listener) => void listener.call(http, request, line, head));
      void this.#handle(request, this.#upgradeWay(request, line, head, here));
    });
    this.#cancelChecks = deps.clock.every(CHECK_EVERY_MS, () => void this.#check());
  }

  /** Requests and connections that are passed on now. */
  get passing(): number {
    return this.#pipes.size;
  }

  close(): void {
    this.#cancelChecks();
    for (const nonce of this.#pipes.owners.keys()) this.#pipes.cut(nonce);
  }

  async #handle(request: IncomingMessage, way: Way): Promise<void> {
    const named = nameIn(request);
    const passedFor = request.headers[PASSED_ON];
    if (named === null) return way.here();
    try {
      if (typeof passedFor === 'string') return await this.#receive(request, named, passedFor, way);
      await this.#direct(request, named, way);
    } catch {
      // What keeps us from knowing the owner keeps the class from being opened, and is told from there.
      way.here();
    }
  }

  /** Another process says that the class is ours. */
  async #receive(request: IncomingMessage, named: Named, passedFor: string, way: Way): Promise<void> {
    const [nonce = '', browser = ''] = passedFor.split(' ');
    const id = await this.#idOf(named);
    if (id === undefined || !this.#deps.owners.isOwn(id, nonce)) return way.refuse(MISDIRECTED);
    believe(request, browser);
    way.here();
  }

  async #direct(request: IncomingMessage, named: Named, way: Way): Promise<void> {
    const { owners, clock, isOpen, open, trustedProxies } = this.#deps;
    const id = await this.#idOf(named);
    if (id === undefined) return way.here();
    const browser = addressOf(request, trustedProxies);
    const until = clock.now() + TIMEOUT_MS;
    let [refusals, cuts] = [0, 0];
    while (clock.now() < until) {
      if (isOpen(id)) return way.here();
      const owner = await this.#ownerOf(id);
      if (owner === null) {
        if ('code' in named) await open(named.code).catch(() => undefined);
        // Another process may have been faster.
        if (isOpen(id) || (await owners.find(id)) === null) return way.here();
        continue;
      }
      const outcome = await way.pass({ id, owner, browser });
      if (outcome === 'passed' || way.isGone()) return;
      this.#found.delete(id);
      if (outcome === 'refused') refusals++;
      // Twice, because a server that has just started may not listen yet.
      if (outcome === 'misdirected' || refusals >= 2) await owners.dismiss(id, owner);
      // What may have been done is not asked for twice.
      if (outcome === 'cut' && (request.method !== 'GET' || ++cuts === CUTS_MAX)) break;
      await sleep(clock, AGAIN_AFTER_MS);
    }
    way.refuse(503);
  }

  /** A browser that polls asks several times a second: Redis is not to be asked each time. */
  async #idOf(named: Named): Promise<string | undefined> {
    if ('id' in named) return named.id;
    const id = this.#ids.get(named.code) ?? (await this.#deps.idOf(named.code));
    if (this.#ids.size >= CODES_MAX) this.#ids.clear();
    if (id !== undefined) this.#ids.set(named.code, id);
    return id;
  }

  async #ownerOf(id: string): Promise<Owner | null> {
    const now = this.#deps.clock.now();
    const found = this.#found.get(id);
    if (found !== undefined && now - found.at < FRESH_MS) return found.owner;
    const owner = await this.#deps.owners.find(id);
    if (owner === null) this.#found.delete(id);
    else this.#found.set(id, { owner, at: now });
    return owner;
  }

  /** Closes the lines to owners that are none any more: behind one that is frozen, browsers would wait for ever. */
  async #check(): Promise<void> {
    const { owners, clock } = this.#deps;
    for (const [id, { at }] of this.#found) if (clock.now() - at >= FRESH_MS) this.#found.delete(id);
    const looks = [...this.#pipes.owners.values()].map(async ({ id, owner }) => {
      // While nobody can tell, it may still be the owner.
      const now = await owners.find(id).catch(() => owner);
      if (now?.nonce !== owner.nonce) this.#pipes.cut(owner.nonce);
    });
    await Promise.all(looks);
  }

  #requestWay(request: IncomingMessage, response: ServerResponse, here: () => void): Way {
    let body: Promise<Buffer | null> | null = null;
    return {
      here,
      isGone: () => response.destroyed,
      pass: async (target) => {
        const read = await (body ??= peekBody(request, BODY_MAX));
        if (read === null) {
          response.writeHead(413, { connection: 'close' }).end();
          return 'passed';
        }
        return this.#pipes.request({ request, ...target }, read, response);
      },
      refuse(status) {
        const message = 'the server that owns this class is not responding; try again in a moment';
        response.writeHead(status, { 'content-type': 'application/json', connection: 'close' });
        response.end(JSON.stringify({ error: { code: 'draining', message } }));
      },
    };
  }

  #upgradeWay(request: IncomingMessage, line: Socket, head: Buffer, here: () => void): Way {
    // Nobody else listens yet, and an error that nobody hears ends the process.
    line.on('error', () => undefined);
    return {
      here,
      isGone: () => line.destroyed,
      pass: (target) => this.#pipes.upgrade({ request, ...target }, line, head),
      refuse: (status) => line.end(`HTTP/1.1 ${status} Try again\r\nConnection: close\r\n\r\n`),
    };
  }
}
