import { classroomOf } from '#shared/classroom/recording-id.ts';
import { withTemporaryLease, retryWrite, readWithRetry } from './redis-retry.ts';
import type { ClassroomLease, WriteCommand, SidePlan } from './fenced-writer.ts';
import type { RedisDeps } from './redis-log.ts';
import type { Aside } from './store.ts';

/** Set-aside recordings in Redis. Their data stays in place; only the index that lists them changes. */
export class RedisAside implements Aside {
  readonly #deps: RedisDeps;

  constructor(deps: RedisDeps) {
    this.#deps = deps;
  }

  put(id: string, people: SidePlan, now: number): Promise<void> {
    return this.#order({ verb: 'set-aside', log: id, at: now, people });
  }

  async list(ids?: readonly string[]): Promise<{ id: string; touched: number }[]> {
    const { reader, clock } = this.#deps;
    return readWithRetry(clock, 'the list of recordings set aside', () => reader.list('aside', ids));
  }

  async readSide(id: string): Promise<string | undefined> {
    const { reader, clock } = this.#deps;
    return (await readWithRetry(clock, id, () => reader.beside(id, 'peopleAside')))?.toString('utf8');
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
    return this.#withLease(name, async (lease) => {
      const orders: WriteCommand[] = [
        { verb: 'remove-aside', log: name },
        { verb: 'append', log: name, place: 0, bytes: Buffer.from(bytes) },
        { verb: 'set-aside', log: name, at, people: 'stays' },
      ];
      for (const order of orders) await retryWrite(this.#deps, lease, order);
    });
  }

  #order(order: WriteCommand & { readonly log: string }): Promise<void> {
    return this.#withLease(order.log, (lease) => retryWrite(this.#deps, lease, order));
  }

  #withLease<T>(id: string, task: (lease: ClassroomLease) => Promise<T>): Promise<T> {
    const classroom = classroomOf(id);
    const lease = this.#deps.holdingOf(classroom);
    return lease === null ? withTemporaryLease(this.#deps, classroom, task) : task(lease);
  }
}
