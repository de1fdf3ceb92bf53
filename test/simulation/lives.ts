import type { Config } from '#server/config.ts';
import { DateCheck } from './calendar.ts';
import type { SimulatedDisk } from './disk.ts';
import { Life, type Aim } from './life.ts';
import { chanceOf, pick, type Chance, type Machine } from './machine.ts';
import type { Network } from './network.ts';
import type { Promises } from './promises.ts';
import type { End } from './recorded.ts';
import { startServer, type Closed, type Server } from './server.ts';

/** A process that does not end by itself is ended, as `main.ts` does. */
const DRAIN_MAX_MS = 9000;

/** A page gives up on an answer. */
const ANSWER_MS = 8000;

/** Just before a server's first look for expired classes. */
const BEFORE_SWEEP_MS = 9990;

/** Moments at which a kill finds something half done. */
const WEAK_MOMENTS = ['datasync', 'rename', 'truncate', 'sync', 'answer', 'rm'];

export type LivesDeps = {
  readonly seed: number;
  readonly machine: Machine;
  readonly disk: SimulatedDisk;
  readonly network: Network;
  readonly promises: Promises;
  readonly config: Config;
  /** Whether people are waiting to come back. */
  readonly isWanted: () => boolean;
};

/** The lives of the server, one after the other: each is started on what the last one left, and ends in some way. */
export class Lives {
  readonly ends: Record<End, number> = { stop: 0, kill: 0, power: 0 };
  readonly #deps: LivesDeps;
  readonly #fate: Chance;
  #life: Life | null = null;
  #server: Server | null = null;
  #howItEnds: End = 'kill';
  readonly #dateCheck: DateCheck;
  #isCalm = false;

  constructor(deps: LivesDeps) {
    this.#deps = deps;
    this.#dateCheck = new DateCheck(deps);
    this.#fate = chanceOf(deps.seed, 'lives');
    // Time that passes and a seat that is given are promised by a line that a slow disk may not have yet.
    deps.disk.troubles.onStall = (ms) => {
      const life = this.#life;
      if (this.#isCalm || this.#fate(3) > 0) return;
      deps.machine.saw('killed while the disk stalled');
      life?.later(this.#fate(ms), () => this.#end(life, pick(['kill', 'kill', 'power'], this.#fate)));
    };
  }

  /** The server that is up; null while none is. */
  get server(): Server | null {
    return this.#server;
  }

  /** As pages ask over HTTP. Null also when no answer comes. */
  async explain(code: string): Promise<Closed | null> {
    const { machine } = this.#deps;
    const silence = machine.wait(ANSWER_MS).then(() => null);
    await machine.wait(10);
    return Promise.race([this.#server?.explain(code).catch(() => null) ?? null, silence]);
  }

  start(): void {
    const { machine, promises, seed } = this.#deps;
    const life = new Life(machine, () => this.#died());
    this.#life = life;
    this.#howItEnds = 'kill';
    if (!this.#isCalm && this.#fate(6) === 0) life.aim = { kind: null, left: 1 + this.#fate(200) };
    const wasWanted = this.#deps.isWanted();
    startServer({
      ...this.#deps,
      life,
      chance: chanceOf(seed, `life ${machine.events}`),
      onProblem: (trouble) => promises.logged(trouble),
    }).then(
      (server) => {
        if (!life.isAlive) return;
        if (wasWanted) machine.saw('reopened with people at the door');
        this.#server = server;
        // What has got old is taken away some time after a start.
        const least = this.#dateCheck.isTermBegin ? 11_000 : 300;
        const lasts = least + this.#fate(this.#fate(6) === 0 ? 20_000 : 2500);
        life.later(lasts, () => this.#endSoon(life));
        if (this.#dateCheck.isTermBegin) this.#aimAtSweep(life);
      },
      (error: unknown) => {
        if (life.isAlive) promises.break('P8', `the server does not start: ${String(error)}`);
      },
    );
  }

  /** The last fault: from now on the server is left alone, after one more start. */
  calmDown(): void {
    this.#isCalm = true;
    this.#dateCheck.setRight();
    this.#end(this.#life, 'kill');
  }

  /** The people who look after it have decided, or somebody has pulled the plug. */
  #endSoon(life: Life): void {
    if (this.#isCalm) return;
    const { disk, machine } = this.#deps;
    const how = pick<End>(['kill', 'kill', 'power', 'stop'], this.#fate);
    if (how === 'stop') {
      this.#howItEnds = how;
      if (this.#fate(2) === 0) {
        // Browsers may be back before everything is written.
        disk.troubles.stall();
        machine.saw('stopped while the disk was slow');
      }
      void this.#server?.stop().then(() => life.end());
      life.later(DRAIN_MAX_MS, () => this.#end(life, 'kill'));
      return;
    }
    this.#howItEnds = how;
    life.aim = this.#aim();
    // What it was to die at may never come.
    life.later(2000, () => life.end());
  }

  /** Setting a class aside takes a few milliseconds, which a kill at a random moment hardly ever hits. */
  #aimAtSweep(life: Life): void {
    const chance = chanceOf(this.#deps.seed, `sweep ${this.#deps.machine.events}`);
    if (this.#isCalm || chance(4) === 0) return;
    life.later(BEFORE_SWEEP_MS, () => {
      this.#howItEnds = pick<End>(['kill', 'power'], chance);
      life.aim = { kind: pick(['rename', 'rename', 'utimes'], chance), left: 1 + chance(3) };
    });
  }

  #aim(): Aim {
    if (this.#fate(2) === 0) return { kind: null, left: 1 + this.#fate(60) };
    return { kind: pick(WEAK_MOMENTS, this.#fate), left: 1 + this.#fate(3) };
  }

  #end(life: Life | null, how: End): void {
    if (life?.isAlive !== true) return;
    this.#howItEnds = how;
    life.end();
  }

  #died(): void {
    const { machine, disk, network, promises } = this.#deps;
    const isOpening = this.#server?.service.registry.classrooms.length === 0 && promises.rooms.length > 0;
    if (isOpening) machine.saw('killed before a class was back');
    this.#server = null;
    network.serverDied();
    // What this turn still does reaches nobody; the world goes on with the next event.
    machine.at(0, () => {
      const how = this.#howItEnds;
      if (how === 'power') disk.powerLost();
      else disk.processDied();
      this.ends[how]++;
      machine.note(`the server ended by ${how}`);
      // By then the last words that were on their way have arrived.
      machine.at(100 + this.#fate(3000), () => {
        promises.audit(how);
        if (!this.#isCalm) this.#dateCheck.turn();
        this.start();
      });
    });
  }
}
