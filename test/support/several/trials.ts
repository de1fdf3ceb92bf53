import { expect } from 'vitest';
import { readRecording } from '#shared/recording/read.ts';
import { LEASE_MS } from '#server/owners/redis-owners.ts';
import { openClass, type OpenedClass } from '../app.ts';
import { connectScreen, type BrowserLine } from '../browser-line.ts';
import type { Fleet, Member } from './fleet.ts';
import { SteadyStudent } from './steady-student.ts';

/** Longer than a lease, so that another process takes the classes. */
const OUT_OF_REACH_MS = 6000;

/** `strike` is called in the moment of the fault. */
type Play = (fleet: Fleet, owner: Member, strike: () => void) => Promise<void>;

/** What happens to the owner of the classes. Each resolves when that is over, and the fleet is as before. */
export const FAULTS = {
  kill: (fleet, owner, strike) => end('SIGKILL', fleet, owner, strike),
  stop: (fleet, owner, strike) => end('SIGTERM', fleet, owner, strike),
  async freeze(_, { server }, strike) {
    const wall = await watchAt(server.url);
    server.child.kill('SIGSTOP');
    strike();
    await wait(OUT_OF_REACH_MS);
    const from = wall.heard.length;
    server.child.kill('SIGCONT');
    await expectSilence(wall, from);
  },
  async cutOff(_, { server, toRedis }, strike) {
    const wall = await watchAt(server.url);
    toRedis.hold();
    strike();
    await wait(LEASE_MS);
    await expectSilence(wall, wall.heard.length);
    await wait(OUT_OF_REACH_MS - LEASE_MS);
    // Everything that it wrote meanwhile arrives now.
    toRedis.release();
  },
} as const satisfies Record<string, Play>;
export type Fault = keyof typeof FAULTS;

async function end(
  signal: 'SIGKILL' | 'SIGTERM',
  fleet: Fleet,
  owner: Member,
  strike: () => void,
): Promise<void> {
  const ended = owner.server.kill(signal);
  strike();
  await ended;
  fleet.remove(owner);
  await fleet.add();
}

/** Somebody who looks at a class of this very server, without a balancer that would send them elsewhere. */
async function watchAt(url: string): Promise<BrowserLine> {
  const wall = await connectScreen(url, (await openClass(url)).code);
  await wall.next('clock');
  return wall;
}

/** An owner that has lost its class shows nothing of it any more, and sends people away. */
async function expectSilence(wall: BrowserLine, from: number): Promise<void> {
  await wall.disconnected();
  const events = wall.heard.slice(from).map(({ event }) => event);
  expect(events.filter((event) => event !== 'gone' && event !== '*disconnect')).toEqual([]);
  wall.close();
}

/** Classes with one student each who never stops to write. */
export class Trials {
  readonly #fleet: Fleet;
  readonly #classes: { readonly room: OpenedClass; readonly student: SteadyStudent }[] = [];

  constructor(fleet: Fleet) {
    this.#fleet = fleet;
  }

  /** Opens classes at one server, so that a fault hits all of them. */
  async open(count: number): Promise<void> {
    const [first] = this.#fleet.members;
    for (let i = 0; i < count; i++) {
      const room = await openClass(first?.server.url ?? '', { nodes: 3, seed: i });
      // It is served where somebody comes first.
      await connectScreen(first?.server.url ?? '', room.code);
      const student = new SteadyStudent(this.#fleet.url, room.code);
      await student.start();
      this.#classes.push({ room, student });
    }
  }

  /** Has something happen to an owner: how long each class stood still, real milliseconds. */
  async run(fault: Fault): Promise<number[]> {
    const owner = await this.#fleet.owner();
    let over = Promise.resolve();
    const struck = new Promise<number>((resolve, reject) => {
      over = FAULTS[fault](this.#fleet, owner, () => resolve(performance.now()));
      over.catch(reject);
    });
    const at = await struck;
    const stood = await Promise.all(this.#classes.map(({ student }) => student.standstillAfter(at)));
    await over;
    return stood;
  }

  /** Ends the work, and compares what students were told with what was recorded: lost and doubled commands. */
  async audit(): Promise<{ acknowledged: number; lost: number; doubled: number }> {
    const total = { acknowledged: 0, lost: 0, doubled: 0 };
    for (const { room, student } of this.#classes) {
      await student.stop();
      const text = await (await fetch(`${this.#fleet.url}/api/recordings/${room.id}`)).text();
      const { damage, recording } = readRecording(text);
      expect(damage).toBeNull();
      const times = new Map<string, number>();
      for (const { ref } of recording?.entries ?? [])
        if (ref !== null) times.set(ref, (times.get(ref) ?? 0) + 1);
      total.acknowledged += student.done.length;
      total.lost += student.done.filter(({ ref }) => !times.has(ref)).length;
      total.doubled += [...times.values()].filter((count) => count > 1).length;
    }
    return total;
  }
}

function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
