import { classroomOf } from '../../shared/classroom/recording-id.ts';
import { asPassingOwner, retryWrite, readPatiently } from './redis-retry.ts';
import type { Holding, Order, SidePlan } from './owned.ts';
import type { RedisDeps } from './redis-log.ts';
import type { Aside } from './store.ts';

/** Recordings that stay where they are in Redis, and are in the list of those set aside. */
export class RedisAside implements Aside {
  readonly #deps: RedisDeps;

  constructor(deps: RedisDeps) {
    this.#deps = deps;
  }

  put(id: string, people: SidePlan, now: number): Promise<void> {
    return this.#order({ verb: 'set-aside', log: id, at: now, people });
  }

  async list(): Promise<{ id: string; touched: number }[]> {
    const { reader: stored, clock } = this.#deps;
    return readPatiently(clock, 'the list of recordings set aside', () => stored.list('aside', null));
  }

  restore(id: string, now: number): Promise<void> {
    return this.#order({ verb: 'bring-back', log: id, at: now });
  }

  remove(id: string): Promise<void> {
    return this.#order({ verb: 'remove-aside', log: id });
  }

  renew(id: string, now: number): Promise<void> {
    return this.#order({ verb: 'renew', log: id, at: now });
  }

  keep(name: string, bytes: Uint8Array): Promise<void> {
    const at = this.#deps.clock.wall();
    return this.#as(name, async (holding) => {
      const orders: Order[] = [
        { verb: 'remove-aside', log: name },
        { verb: 'append', log: name, place: 0, bytes: Buffer.from(bytes) },
        { verb: 'set-aside', log: name, at, people: 'stays' },
      ];
      for (const order of orders) await retryWrite(this.#deps, holding, order);
    });
  }

  #order(order: Order & { readonly log: string }): Promise<void> {
    return this.#as(order.log, (holding) => retryWrite(this.#deps, holding, order));
  }

  #as<T>(id: string, task: (holding: Holding) => Promise<T>): Promise<T> {
    const classroom = classroomOf(id);
    const holding = this.#deps.holdingOf(classroom);
    return holding === null ? asPassingOwner(this.#deps, classroom, task) : task(holding);
  }
}
