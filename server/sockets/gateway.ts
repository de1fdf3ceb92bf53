import type { SignIn } from '#server/access/sign-in.ts';
import { sleep } from '#server/base/clock.ts';
import type { CodeGuessLimiter } from '#server/access/code-guess-limiter.ts';
import type { Registry } from '#server/registry/registry.ts';
import { drawBelow } from '#server/base/secrets.ts';
import { admit, type Admission } from './admission.ts';
import { Arrivals, HELD_MS } from './arrivals.ts';
import { Dispatcher, type DispatchDeps } from './dispatch.ts';
import { PersonLimits, SeatLimits } from './limits.ts';
import type { ClientConnection, Visitor } from './visitor.ts';

export interface GatewayDeps extends DispatchDeps {
  readonly registry: Registry;
  readonly guard: CodeGuessLimiter;
  readonly signIn: SignIn;
}

export type Admitted = Exclude<Admission, { kind: 'refused' }>;

/** What a transport knows about an admitted client. */
export interface Client {
  /** `mayShow`: whether this process still owns the class. */
  connect(mayShow: () => boolean): ClientConnection;
  /** The address at which its page was opened, where known. */
  readonly pageAddress: string | null;
  /** How long its connection may stall before it should say so. Missing where there is no network. */
  readonly slowAfterMs?: number;
}

/** Where a transport delivers what one client does. */
export interface Session {
  /** The last argument may be a function that takes the acknowledgement. */
  receive(event: unknown, args: readonly unknown[]): void;
  closed(): void;
}

/** Carries connections to a gateway: Socket.IO on a server, message ports in a Web Worker. */
export type Transport = (gateway: Gateway) => { close(): Promise<void> };

const CHECK_EVERY_MS = 1000;
/** Browsers that connect during shutdown spread their retries over this time. */
const RETURN_SPREAD_MS = 1000;

/** Admits clients and attaches them to their classrooms, whatever carries their messages. */
export class Gateway {
  readonly #deps: GatewayDeps;
  readonly #arrivals = new Arrivals();
  readonly #seatLimits = new SeatLimits();
  readonly #live = new Set<ClientConnection>();
  readonly #cancelChecks: () => void;

  constructor(deps: GatewayDeps) {
    this.#deps = deps;
    this.#cancelChecks = deps.clock.every(CHECK_EVERY_MS, () => {
      const now = deps.clock.now();
      for (const connection of this.#live) connection.checkTimeout(now);
      deps.guard.sweep();
      this.#arrivals.sweep(now);
    });
  }

  /** Counts a new connection. False if the address has opened too many. */
  knock(address: string): boolean {
    return this.#arrivals.knock(address, this.#deps.clock.now());
  }

  /** Decides on a client's hello. */
  async admit(address: string, room: unknown, hello: unknown): Promise<Admission> {
    const { registry, guard, clock } = this.#deps;
    const admission = await admit(registry, guard, address, room, hello);
    if (admission.kind === 'refused') return this.#refuse(admission);
    if (this.#mayEnter(admission)) return admission;
    await sleep(clock, HELD_MS);
    return this.#refuse({ kind: 'refused', code: 'crowded' });
  }

  /** Null if the client was admitted only to be disconnected. */
  attach(admission: Admitted, client: Client): Session | null {
    const { registry, gauge, clock } = this.#deps;
    const isServed = () => admission.kind !== 'draining' && registry.serves(admission.classroom);
    const connection = client.connect(isServed);
    if (admission.kind === 'draining' || admission.kind === 'blocked' || !isServed()) {
      if (admission.kind === 'draining') connection.disconnectWith('draining', drawBelow(RETURN_SPREAD_MS));
      else if (isServed()) connection.disconnectWith('blocked');
      // The classroom was unloaded since the hello. The next attempt reloads it.
      else connection.disconnectWith('draining', 0);
      return null;
    }
    const { kind: role, classroom } = admission;
    const person = admission.kind === 'student' ? admission.person : null;
    const { slowAfterMs = 0 } = client;
    const visitor: Visitor = { role, classroom, connection, person, slowAfterMs, signIn: this.#deps.signIn };
    const own = new PersonLimits(role === 'student' ? 'newcomer' : role);
    const limits = () => (visitor.person === null ? own : this.#seatLimits.of(classroom, visitor.person));
    const dispatcher = new Dispatcher(visitor, { limits, isServed }, this.#deps);
    this.#live.add(connection);
    gauge.connected(role);
    const { screenSessions, studentSessions } = classroom;
    if (admission.kind === 'screen') screenSessions.attachWall(connection, admission.cluster);
    else if (admission.kind === 'instructor') {
      const { secret, cluster } = admission;
      screenSessions.attachConsole(connection, { secret, cluster, address: client.pageAddress });
    } else {
      studentSessions.askForId(connection, person);
      if (person !== null) studentSessions.attach(person, connection, admission.resume);
    }
    return {
      receive: (event, args) => dispatcher.receive(event, args),
      closed: () => {
        this.#live.delete(connection);
        if (connection.flooded) limits().cool(clock.now());
        gauge.disconnected(role);
        if (role === 'student') studentSessions.detach(connection, visitor.person);
        else screenSessions.detach(connection);
      },
    };
  }

  close(): void {
    this.#cancelChecks();
  }

  #mayEnter(admission: Admitted): boolean {
    if (admission.kind === 'blocked' || admission.kind === 'draining') return true;
    const { kind, classroom } = admission;
    const now = this.#deps.clock.now();
    return kind === 'student' && admission.person !== null
      ? this.#seatLimits.of(classroom, admission.person).comeBack(now)
      : this.#arrivals.enter(classroom, kind, now);
  }

  #refuse(refusal: Extract<Admission, { kind: 'refused' }>): Admission {
    this.#deps.gauge.refusedConnection(refusal.code);
    return refusal;
  }
}
