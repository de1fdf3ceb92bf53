import { CHECK_SECONDS_MAX } from '#shared/teaching/checks/limit-error.ts';
import { QueueFull } from './errors.ts';

/** Whom a job is for: a class, by its ID, or an address that has sent a lesson file. */
export type Owner = { readonly kind: 'class' | 'upload'; readonly id: string };

/**
 * `threads`: how many of this kind run at once. Uploads never take all threads, so running classes do not wait for them.
 * `jobs` and `jobsPerOwner` count running and waiting ones. docs/operating/configuration.md lists these limits.
 */
export const JOB_LIMITS = {
  class: { threads: 4, jobs: 1000, jobsPerOwner: 8, seconds: 120 },
  upload: { threads: 2, jobs: 32, jobsPerOwner: 4, seconds: CHECK_SECONDS_MAX },
} as const;

export const THREADS_MAX = JOB_LIMITS.class.threads;
/** After a job, its owner's next one gives way to other owners for this many times as long as it took. */
const YIELD_FACTOR = 10;

export type Queued = { readonly owner: Owner };

/**
 * Decides which job runs next. An owner has one job running at a time, and its jobs keep their order. Between owners
 * the oldest job goes first, except that an owner who has just had a long job goes behind the others.
 */
export class JobQueue<Job extends Queued> {
  /** With the time at which each job was added, or started. */
  readonly #waiting = new Map<Job, number>();
  readonly #running = new Map<Job, number>();
  readonly #yieldsUntil = new Map<string, number>();

  get jobs(): Job[] {
    return [...this.#waiting.keys(), ...this.#running.keys()];
  }

  /** Throws QueueFull. */
  add(job: Job, now: number): void {
    const { kind, id } = job.owner;
    const ofKind = this.jobs.filter(({ owner }) => owner.kind === kind);
    const own = ofKind.filter(({ owner }) => owner.id === id);
    if (ofKind.length >= JOB_LIMITS[kind].jobs || own.length >= JOB_LIMITS[kind].jobsPerOwner) {
      const what = kind === 'upload' ? 'other lesson files are being checked' : 'the server is busy grading';
      throw new QueueFull(`${what}: try again in a moment`);
    }
    this.#waiting.set(job, now);
  }

  /** Marks the next job as running. Null if none may start now. */
  next(now: number): Job | null {
    if (this.#running.size >= THREADS_MAX) return null;
    const owners = [...this.#running.keys()].map(({ owner }) => owner);
    let best: { readonly job: Job; readonly rank: number } | null = null;
    for (const [job, addedAt] of this.#waiting) {
      const ofKind = owners.filter(({ kind }) => kind === job.owner.kind);
      if (ofKind.length >= JOB_LIMITS[job.owner.kind].threads) continue;
      if (ofKind.some(({ id }) => id === job.owner.id)) continue;
      const rank = Math.max(addedAt, this.#yieldsUntil.get(keyOf(job)) ?? addedAt);
      if (best === null || rank < best.rank) best = { job, rank };
    }
    if (best === null) return null;
    this.#waiting.delete(best.job);
    this.#running.set(best.job, now);
    return best.job;
  }

  /** Removes a waiting or running job. */
  remove(job: Job, now: number): void {
    const startedAt = this.#running.get(job);
    this.#waiting.delete(job);
    this.#running.delete(job);
    for (const [key, until] of this.#yieldsUntil) if (until <= now) this.#yieldsUntil.delete(key);
    if (startedAt === undefined) return;
    const from = this.#yieldsUntil.get(keyOf(job)) ?? now;
    this.#yieldsUntil.set(keyOf(job), Math.max(from, now + YIELD_FACTOR * (now - startedAt)));
  }
}

function keyOf({ owner }: Queued): string {
  return `${owner.kind} ${owner.id}`;
}
