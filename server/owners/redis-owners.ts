import { randomBytes } from 'node:crypto';
import { sleep, type Clock } from '../clock.ts';
import type { Holding, Owned } from '../stores/owned.ts';
import { storeErrorOf } from '../stores/redis-retry.ts';
import { StoreUnavailable } from '../stores/store.ts';
import type { Loss, Owner, OwnersListener, SharedOwners } from './owners.ts';

/** So long a class is a process's after it last said so. After a crash nobody else can have it sooner, unless it is dismissed. */
export const LEASE_MS = 4000;
const RENEW_EVERY_MS = 1000;
/** A taking that Redis does not answer is asked for again, so often. */
const TAKES_MAX = 3;
const AGAIN_AFTER_MS = 100;

/** The machine that this process runs on. */
export type Machine = {
  /** Without spaces or dots. */
  readonly id: string;
  /** Whether HOST:PORT leads to this machine. */
  isLocal(address: string): boolean;
  /** An owner on another machine cannot be reached, because its address leads here. */
  onMisadvertised(address: string): void;
};

type Lease = {
  readonly holding: Holding;
  readonly nonce: string;
  /** When the last order was sent that Redis has answered with a yes; null before the first, and while it is left. */
  renewedAt: number | null;
  loss: Loss | null;
};

/**
 * Owners by leases in Redis. A lease only serves that a class goes on when its process is gone. That two processes never
 * write to one class is seen to by its token, which Redis compares with each write.
 */
export class RedisOwners implements SharedOwners {
  readonly #owned: Owned;
  readonly #clock: Clock;
  readonly #machine: Machine;
  readonly #leases = new Map<string, Lease>();
  /** When this process last dismissed the owner of a class. */
  readonly #dismissed = new Map<string, number>();
  readonly #cancel: () => void;
  #listeners: readonly OwnersListener[] = [];
  #address: string | null = null;

  constructor(owned: Owned, clock: Clock, machine: Machine) {
    this.#machine = machine;
    this.#owned = owned;
    this.#clock = clock;
    this.#cancel = clock.every(RENEW_EVERY_MS, () => this.#renew());
  }

  listen(listener: OwnersListener): void {
    this.#listeners = [...this.#listeners, listener];
  }

  /** From now on other processes reach this one there. Before that no class can be taken. */
  standAt(address: string): void {
    this.#address = address;
  }

  get address(): string | null {
    return this.#address;
  }

  /** How many classes this process has. */
  get size(): number {
    return [...this.#leases.keys()].filter((id) => this.holds(id)).length;
  }

  /** How long ago the oldest lease was kept, milliseconds; 0 without any. */
  get ageMs(): number {
    const now = this.#clock.now();
    return Math.max(
      0,
      ...[...this.#leases.values()].map(({ renewedAt }) => (renewedAt === null ? 0 : now - renewedAt)),
    );
  }

  /** As whom this process writes to a class; null where it has not taken it. Also after a loss: Redis then refuses it. */
  holdingOf(id: string): Holding | null {
    return this.#leases.get(id)?.holding ?? null;
  }

  async take(id: string): Promise<boolean> {
    // One that was lost is taken anew when all that was going on here has ended.
    if (this.#leases.has(id)) return this.holds(id);
    if (this.#address === null) throw new StoreUnavailable('unwritable', 'the server is still starting');
    // Inside the nonce, which earlier versions treat as opaque.
    const nonce = `${randomBytes(16).toString('hex')}.${this.#machine.id}`;
    const holding = { classroom: id, token: `${this.#address} ${nonce}` };
    // Known before Redis knows: others may read it there and ask us before the answer is back.
    const lease: Lease = { holding, nonce, renewedAt: null, loss: null };
    this.#leases.set(id, lease);
    try {
      const isOurs = await this.#order(lease);
      if (isOurs) for (const listener of this.#listeners) listener.taken();
      else this.#leases.delete(id);
      return isOurs;
    } catch (error) {
      this.#leases.delete(id);
      throw error;
    }
  }

  async leave(id: string): Promise<void> {
    const lease = this.#leases.get(id);
    if (lease === undefined) return;
    lease.renewedAt = null;
    // Unanswered, it ends by itself.
    await this.#owned.order(lease.holding, { verb: 'leave' }).catch(() => undefined);
    this.#leases.delete(id);
  }

  holds(id: string): boolean {
    const lease = this.#leases.get(id);
    if (lease === undefined || lease.renewedAt === null || lease.loss !== null) return false;
    // By the clock, and not by a timer: after a standstill of the whole process other events come first.
    return this.#clock.now() - lease.renewedAt < LEASE_MS;
  }

  isOwn(id: string, nonce: string): boolean {
    return this.#leases.get(id)?.nonce === nonce;
  }

  async find(id: string): Promise<Owner | null> {
    if (this.holds(id)) return null;
    const token = await this.#owned.ownerOf(id).catch((error: unknown) => {
      throw storeErrorOf('unreadable', 'cannot look up the owner of the class', error);
    });
    const [address = '', nonce = ''] = (token ?? '').split(' ');
    // Somebody who only tidies up has no address, and is gone at once.
    const isReachable = address !== '' && address !== '-' && !this.isOwn(id, nonce);
    return isReachable ? { address, nonce } : null;
  }

  async dismiss(id: string, { address, nonce }: Owner): Promise<void> {
    const [, machine = this.#machine.id] = nonce.split('.');
    // The request never left this machine, so its failure says nothing about the owner.
    if (machine !== this.#machine.id && this.#machine.isLocal(address))
      return this.#machine.onMisadvertised(address);
    const now = this.#clock.now();
    for (const [other, at] of this.#dismissed) if (now - at >= LEASE_MS) this.#dismissed.delete(other);
    // Two processes that reach Redis, and not each other, would take the class from each other for ever.
    if (this.#dismissed.has(id)) return;
    const holding = { classroom: id, token: `${address} ${nonce}` };
    const outcome = await this.#owned.order(holding, { verb: 'leave' }).catch(() => null);
    // Else it was the owner no more.
    if (outcome !== 'done') return;
    this.#dismissed.set(id, now);
    for (const listener of this.#listeners) listener.dismissed();
  }

  close(): void {
    this.#cancel();
  }

  async #order(lease: Lease): Promise<boolean> {
    for (let tries = 1; ; tries++) {
      const sentAt = this.#clock.now();
      try {
        const outcome = await this.#owned.order(lease.holding, { verb: 'take', forMs: LEASE_MS });
        lease.renewedAt = sentAt;
        return outcome === 'done';
      } catch (error) {
        if (tries === TAKES_MAX)
          throw storeErrorOf('unwritable', 'cannot acquire the lease for the class', error);
        await sleep(this.#clock, AGAIN_AFTER_MS);
      }
    }
  }

  /** All orders go out together, and their answers come back together. */
  #renew(): void {
    for (const [id, lease] of this.#leases) {
      if (lease.renewedAt === null) continue;
      if (lease.loss === null && this.holds(id)) void this.#keep(id, lease);
      else this.#lose(id, lease, 'cut-off');
    }
  }

  #lose(id: string, lease: Lease, why: Loss): void {
    if (lease.loss === null) for (const listener of this.#listeners) listener.lost(why);
    lease.loss ??= why;
    for (const listener of this.#listeners) listener.mustLeave(id);
  }

  async #keep(id: string, lease: Lease): Promise<void> {
    const sentAt = this.#clock.now();
    const order = { verb: 'keep', forMs: LEASE_MS } as const;
    const outcome = await this.#owned.order(lease.holding, order).catch(() => null);
    // No answer, or it was left meanwhile.
    if (outcome === null || lease.renewedAt === null || lease.loss !== null) return;
    if (outcome === 'done') lease.renewedAt = Math.max(lease.renewedAt, sentAt);
    else this.#lose(id, lease, 'replaced');
  }
}
