import * as v from 'valibot';
import {
  SERVER_EVENTS,
  type ClientEventName,
  type ClientPayload,
  type Hello,
  type ServerEventName,
  type ServerPayload,
} from '#shared/wire/events.ts';
import type { BrowserEnd, Line, Query } from './line.ts';
import type { Chance, Machine } from './machine.ts';
import type { Network } from './network.ts';
import type { Promises } from './promises.ts';
import type { Room } from './room.ts';
import type { Closed } from './server.ts';

/** What everybody has to do with. */
export type World = {
  readonly machine: Machine;
  readonly network: Network;
  readonly promises: Promises;
  readonly chance: Chance;
  /** Why a class is closed; null when nobody knows, or when it is not any more. */
  explain(code: string): Promise<Closed | null>;
};

export type Answer = { readonly ok: boolean; readonly code?: string; readonly [key: string]: unknown };

/** As pages do. */
const ANSWER_MS = 8000;
const CROWDED_MS = 4000;
const MENDED_MS = 10_000;
/** One message in so many is held against the contract. */
const CHECKED = 10;

/** Somebody with a browser, which stays connected by itself, and says hello as the product's pages do. */
export abstract class Person {
  readonly name: string;
  readonly room: Room;
  protected readonly world: World;
  #line: Line | null = null;
  #isOnline = false;
  #refs = 0;
  /** Will not come again: sent away for good, or the class is over. */
  isDone = false;

  constructor(name: string, room: Room, world: World) {
    this.name = name;
    this.room = room;
    this.world = world;
  }

  protected abstract hello(): Hello;
  protected abstract connected(): void;
  protected abstract heard(event: string, text: string): void;
  protected abstract refused(reason: string): void;
  protected abstract handleGone(reason: string): void;

  protected query(): Query {
    return { room: this.room.code };
  }

  get isOnline(): boolean {
    return this.#isOnline;
  }

  protected get line(): Line | null {
    return this.#line;
  }

  /** Names a command of this person, once for each. */
  protected newRef(): string {
    return `${this.name}-${String(this.#refs++).padStart(6, '0')}`;
  }

  connect(): void {
    if (this.isDone) return;
    const { network, machine, promises } = this.world;
    this.#isOnline = false;
    if (machine.now < this.room.breakUntil) {
      this.#line = null;
      return machine.at(1000, () => this.#line === null && this.connect());
    }
    let returnMs = 500;
    const isMine = () => this.#line === line;
    const comeBack = () => {
      if (!isMine()) return;
      this.#isOnline = false;
      machine.at(returnMs + this.world.chance(returnMs + 2000), () => isMine() && this.connect());
    };
    const end: BrowserEnd = {
      onConnect: () => {
        if (!isMine()) return;
        this.#isOnline = true;
        this.connected();
      },
      onClose: comeBack,
      onRefused: (reason) => {
        if (!isMine()) return;
        if (reason === 'crowded') returnMs = CROWDED_MS;
        if (reason === 'ended') return void this.#askWhy().then(comeBack);
        if (reason === 'no-room') {
          if (!this.room.mayHaveEnded) promises.break('P6', `${this.room.id} is said not to exist`);
          this.isDone = true;
        }
        this.refused(reason);
        comeBack();
      },
      onEvent: (event, text) => {
        if (!isMine()) return;
        machine.saw(`heard ${event}`);
        if (event === 'gone') {
          const { reason, retryAfterMs } = JSON.parse(text) as ServerPayload<'gone'>;
          returnMs = retryAfterMs ?? returnMs;
          this.#isOnline = false;
          if (reason === 'ended') this.isDone = true;
          this.handleGone(reason);
        } else this.#hear(event as ServerEventName, text);
      },
    };
    const line = network.dial(this.query(), this.hello(), end);
    this.#line = line;
  }

  /** Leaves without a word. */
  hangUp(): void {
    this.#line?.break();
  }

  reload(): void {
    this.hangUp();
    this.connect();
  }

  /** Null when no answer came in time, or the line broke meanwhile. */
  protected request<E extends ClientEventName>(event: E, payload: ClientPayload<E>): Promise<Answer | null> {
    const line = this.#line;
    if (line === null || !this.#isOnline) return Promise.resolve(null);
    this.world.machine.saw(`said ${event}`);
    return new Promise((resolve) => {
      line.request(event, payload, (text) => resolve(JSON.parse(text) as Answer));
      this.world.machine.at(ANSWER_MS, () => resolve(null));
    });
  }

  /** Asks for a command until there is an answer: always the same one, under the same reference. */
  protected async retry<E extends 'operate' | 'command'>(
    event: E,
    payload: ClientPayload<E>,
  ): Promise<Answer | null> {
    const { machine, chance } = this.world;
    for (let attempt = 0; attempt < 6 && !this.isDone; attempt++) {
      const answer = await this.request(event, payload);
      if (answer?.ok === true) {
        // Students are not told how much the whole class asks.
        const seq = event === 'command' ? (answer['seq'] as number) : null;
        if (attempt > 0) {
          const isKnown = seq !== null && this.room.wasShown(seq, payload.ref);
          machine.saw(isKnown ? 'a duplicate dropped' : 'done when asked again');
        }
        this.room.acknowledge(payload.ref, seq, event === 'command');
      }
      if (answer !== null) return answer;
      await machine.wait(500 + chance(3000));
    }
    return null;
  }

  /** Pages call a class ended only when the server says so twice, and come back to one whose disk may be mended. */
  async #askWhy(): Promise<void> {
    const { promises, explain, machine } = this.world;
    const closed = await explain(this.room.code);
    if (closed === null) return machine.saw('a class that was closed for a moment');
    if (closed.obstacle === 'unwritable') return machine.wait(MENDED_MS);
    if (closed.obstacle !== null || !this.room.mayHaveEnded)
      promises.break('P6', `${this.room.id} does not open: ${closed.obstacle ?? 'ended'}`);
    this.isDone = true;
  }

  #hear(event: ServerEventName, text: string): void {
    try {
      // Pages drop what does not fit the contract. Looking at a part of it all is enough, and much cheaper.
      if (event === 'recording' || this.world.chance(CHECKED) === 0) {
        v.parse(SERVER_EVENTS[event].schema, JSON.parse(text));
      }
      this.heard(event, text);
    } catch (error) {
      this.world.promises.break('P7', `${this.name} cannot follow: ${(error as Error).stack}`);
    }
  }
}
