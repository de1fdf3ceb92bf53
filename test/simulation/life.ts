import type { Clock } from '#server/base/clock.ts';
import type { Chance, Machine } from './machine.ts';

/** Where a process is going to be killed: at the `left`-th effect of a kind, or of any kind. */
export type Aim = { readonly kind: string | null; left: number };

/**
 * One process of the server. Code between two effects on the outside cannot be observed, so a process dies at an
 * effect: that one does not happen any more, and whatever the rest of its turn does reaches nobody.
 */
export class Life {
  readonly machine: Machine;
  readonly #onDeath: () => void;
  #isAlive = true;
  aim: Aim | null = null;

  constructor(machine: Machine, onDeath: () => void) {
    this.machine = machine;
    this.#onDeath = onDeath;
  }

  get isAlive(): boolean {
    return this.#isAlive;
  }

  /** An effect on the outside. False when nobody is there any more to have it. */
  acts(kind: string): boolean {
    const { aim } = this;
    if (aim !== null && (aim.kind === null || aim.kind === kind) && --aim.left <= 0) this.end();
    return this.#isAlive;
  }

  end(): void {
    if (!this.#isAlive) return;
    this.#isAlive = false;
    this.#onDeath();
  }

  /** Something that comes back to this process, if it is still there. */
  later(ms: number, task: () => void): void {
    this.machine.at(ms, () => {
      if (this.#isAlive) task();
    });
  }
}

/** What a look at the clock costs: computing is not free, and the clock is looked at while something is computed. */
const LOOK_MS = 0.002;
/** The same on a machine that is slow, or busy with something else. */
const SLOW_LOOK_MS = 0.3;

/** The process's clock. Now and then the whole process stalls. */
export function clockOf(life: Life, chance: Chance): Clock {
  const { machine } = life;
  const lookMs = chance(4) === 0 ? SLOW_LOOK_MS : LOOK_MS;
  const after = (ms: number, task: () => void) => {
    let isOff = false;
    if (life.acts('timer')) {
      life.later(Math.max(1, ms), () => {
        if (!isOff) task();
      });
    }
    return () => void (isOff = true);
  };
  return {
    now() {
      machine.spend(chance(20_000) === 0 ? 20 + chance(300) : lookMs);
      return machine.now;
    },
    wall: () => machine.date,
    after,
    every(ms, task) {
      let cancel = () => {};
      const again = () => {
        cancel = after(ms, () => {
          again();
          task();
        });
      };
      again();
      return () => cancel();
    },
  };
}
