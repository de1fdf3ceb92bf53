import { LessonError } from '#shared/teaching/checks/lesson-error.ts';
import type { Clock } from '../base/clock.ts';
import { StoreError } from '../stores/store.ts';
import { Cancelled, JobAborted } from './errors.ts';
import { JOB_LIMITS, JobQueue, type Owner } from './queue.ts';
import type { InputOf, JobRequest, OutputOf, StartThread, TaskName, Thread, ThreadEvent } from './thread.ts';

/** An unused thread is ended after this long, which frees its memory. */
const IDLE_MS = 300_000;

/** The jobs of one request, class or lesson, which are cancelled together. */
export interface Jobs {
  /**
   * Runs a task on a thread. `engines`: those of its recordings. Throws Cancelled, QueueFull and JobAborted, and the task's own
   * LessonError or StoreError.
   */
  run<T extends TaskName>(task: T, input: InputOf<T>, engines?: readonly number[]): Promise<OutputOf<T>>;
  /** Ends the waiting and running jobs, and refuses later ones. */
  cancel(): void;
}

type Job = {
  readonly owner: Owner;
  readonly group: Jobs;
  readonly request: JobRequest;
  readonly resolve: (output: unknown) => void;
  readonly reject: (error: Error) => void;
  place: string;
};

/** A thread and its job. Its timer is the job's time limit, or else the end of its idle time. */
type Slot = { readonly thread: Thread; job: Job | null; cancelTimer: () => void };

/** Runs work of unbounded length away from the event loop. Threads start when they are needed. */
export class JobPool {
  readonly #startThread: StartThread;
  readonly #clock: Clock;
  readonly #queue = new JobQueue<Job>();
  readonly #slots = new Set<Slot>();
  #isClosed = false;

  constructor(startThread: StartThread, clock: Clock) {
    this.#startThread = startThread;
    this.#clock = clock;
  }

  jobsFor(owner: Owner): Jobs {
    let isCancelled = false;
    const group: Jobs = {
      run: (task, input, engines = []) =>
        new Promise((resolve, reject) => {
          if (isCancelled || this.#isClosed) throw new Cancelled();
          const job = { owner, group, request: { task, input, engines }, reject, place: '' };
          this.#queue.add({ ...job, resolve: resolve as Job['resolve'] }, this.#clock.now());
          this.#dispatch();
        }),
      cancel: () => {
        isCancelled = true;
        this.#cancel(this.#queue.jobs.filter((job) => job.group === group));
      },
    };
    return group;
  }

  /** Cancels every job and ends every thread. */
  close(): void {
    this.#isClosed = true;
    this.#cancel(this.#queue.jobs);
    for (const slot of this.#slots) this.#stop(slot);
  }

  #dispatch(): void {
    for (let job; (job = this.#queue.next(this.#clock.now())) !== null;) this.#start(job);
  }

  #start(job: Job): void {
    try {
      const slot = [...this.#slots].find((one) => one.job === null) ?? this.#addSlot();
      slot.cancelTimer();
      slot.job = job;
      slot.cancelTimer = this.#clock.after(JOB_LIMITS[job.owner.kind].seconds * 1000, () => {
        this.#abort(job, new JobAborted('time', job.place));
        this.#dispatch();
      });
      slot.thread.run(job.request);
    } catch (error) {
      // The operating system may have no thread to give.
      this.#abort(job, new Error(`could not start a job: ${String(error)}`));
    }
  }

  #addSlot(): Slot {
    const thread = this.#startThread((event) => this.#receive(slot, event));
    const slot: Slot = { thread, job: null, cancelTimer: () => undefined };
    this.#slots.add(slot);
    return slot;
  }

  #receive(slot: Slot, event: ThreadEvent): void {
    const { job } = slot;
    if (job === null) return this.#stop(slot);
    switch (event.kind) {
      case 'place':
        job.place = event.place;
        return;
      case 'done':
        this.#release(slot, job).resolve(event.output);
        break;
      case 'lesson-error':
        this.#release(slot, job).reject(new LessonError(event.place, event.problem));
        break;
      case 'unreadable':
        this.#release(slot, job).reject(new StoreError('unwritable', event.message));
        break;
      case 'out-of-memory':
        this.#abort(job, new JobAborted('memory', job.place));
        break;
      case 'failed':
        this.#abort(job, new Error(`the task ${job.request.task} failed: ${event.message}`));
    }
    this.#dispatch();
  }

  /** The job is over, and its thread can take another. */
  #release(slot: Slot, job: Job): Job {
    slot.cancelTimer();
    slot.job = null;
    slot.cancelTimer = this.#clock.after(IDLE_MS, () => this.#stop(slot));
    this.#queue.remove(job, this.#clock.now());
    return job;
  }

  #cancel(jobs: readonly Job[]): void {
    for (const job of jobs) this.#abort(job, new Cancelled());
    this.#dispatch();
  }

  /** Ends a job, and its thread if it is running. */
  #abort(job: Job, error: Error): void {
    for (const slot of this.#slots) if (slot.job === job) this.#stop(slot);
    this.#queue.remove(job, this.#clock.now());
    job.reject(error);
  }

  #stop(slot: Slot): void {
    if (!this.#slots.delete(slot)) return;
    slot.cancelTimer();
    slot.job = null;
    slot.thread.stop();
  }
}
