import { KeyedBuckets, TokenBucket } from '../limits.ts';
import type { Classroom } from '../classrooms/classroom.ts';
import type { Role } from '../../shared/wire/event.ts';

/**
 * How long somebody who comes too often waits for a refusal, milliseconds: a program that connects in a loop is
 * slowed to one attempt a second, which costs the class nothing.
 */
export const HELD_MS = 1000;

/** Connections from one address, whichever room they name: a lecture of 1,000 that joins, and loses its Wi-Fi twice. */
const PER_ADDRESS = { perSecond: 100, burst: 3000 };

type Rate = { readonly perSecond: number; readonly burst: number };

/** A screen is sent the whole run when it comes, a console too. */
const RATES = {
  screen: { perSecond: 4, burst: 40 },
  instructor: { perSecond: 2, burst: 40 },
} as const satisfies Record<string, Rate>;

/** Students without a seat: twice the whole class at once, for a door that everybody runs into. */
function newcomers(nodes: number): Rate {
  return { perSecond: 20, burst: 100 + 2 * nodes };
}

/** Counts who comes how often, by address and by room. It outlives sockets: coming anew gains nothing. */
export class Arrivals {
  readonly #addresses = new KeyedBuckets(PER_ADDRESS.perSecond, PER_ADDRESS.burst);
  readonly #classrooms = new WeakMap<Classroom, Map<string, TokenBucket>>();

  /** Takes note of a connection. False if the address has opened too many. */
  knock(address: string, now: number): boolean {
    return this.#addresses.take(address, now);
  }

  /** Takes note of an admission without a seat. False if the classroom has had too many of this kind. */
  enter(classroom: Classroom, role: Role, now: number): boolean {
    const buckets = this.#classrooms.get(classroom) ?? new Map<string, TokenBucket>();
    this.#classrooms.set(classroom, buckets);
    const key = `${role} ${classroom.studentSessions.capacity}`;
    const known = buckets.get(key);
    if (known !== undefined) return known.take(now);
    const rate = role === 'student' ? newcomers(classroom.studentSessions.capacity) : RATES[role];
    const bucket = new TokenBucket(rate.perSecond, rate.burst, now);
    buckets.set(key, bucket);
    return bucket.take(now);
  }

  /** Forgets the addresses that are as good as new. */
  sweep(now: number): void {
    this.#addresses.sweep(now);
  }
}
