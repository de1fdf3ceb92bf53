import { classroomOf } from '../../shared/classroom/recording-id.ts';
import { asPassingOwner, insist, readPatiently } from './insist.ts';
import type { Holding, Order, SidePlan } from './owned.ts';
import type { RedisParts } from './redis-log.ts';
import type { Aside } from './store.ts';

/** Recordings that stay where they are in Redis, and are in the list of those set aside. */
export class RedisAside implements Aside {
  readonly #parts: RedisParts;

  constructor(parts: RedisParts) {
    this.#parts = parts;
  }

  put(id: string, people: SidePlan, now: number): Promise<void> {
    return this.#order({ verb: 'set-aside', log: id, at: now, people });
  }

  async list(): Promise<{ id: string; touched: number }[]> {
    const { reader: stored, clock } = this.#parts;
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
    const at = this.#parts.clock.wall();
    return this.#as(name, async (holding) => {
      const orders: Order[] = [
        { verb: 'remove-aside', log: name },
        { verb: 'append', log: name, place: 0, bytes: Buffer.from(bytes) },
        { verb: 'set-aside', log: name, at, people: 'stays' },
      ];
      for (const order of orders) await insist(this.#parts, holding, order);
    });
  }

  #order(order: Order & { readonly log: string }): Promise<void> {
    return this.#as(order.log, (holding) => insist(this.#parts, holding, order));
  }

  #as<T>(id: string, task: (holding: Holding) => Promise<T>): Promise<T> {
    const classroom = classroomOf(id);
    const holding = this.#parts.holdingOf(classroom);
    return holding === null ? asPassingOwner(this.#parts, classroom, task) : task(holding);
  }
}
