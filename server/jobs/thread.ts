import type { Tasks } from './tasks/index.ts';

export type TaskName = keyof Tasks;
export type InputOf<T extends TaskName> = Parameters<Tasks[T]>[0];
export type OutputOf<T extends TaskName> = ReturnType<Tasks[T]>;

export type JobRequest = {
  readonly task: TaskName;
  readonly input: unknown;
  /** Those that the task's runs need. The thread loads them first. */
  readonly engines: readonly number[];
  /** Those that its lesson may have. The thread loads them too. */
  readonly languages: readonly string[];
  /** `resume`: the task gets what its session has kept. `leave`: that belongs to another session. `clear`: to none. */
  readonly memory: 'resume' | 'leave' | 'clear';
};

/** What a thread reports. Any number of `place` events are followed by one of the others. */
export type ThreadEvent =
  | { readonly kind: 'place'; readonly place: string }
  | { readonly kind: 'done'; readonly output: unknown }
  | { readonly kind: 'lesson-error'; readonly place: string; readonly problem: string }
  | { readonly kind: 'unreadable'; readonly message: string }
  | { readonly kind: 'failed'; readonly message: string }
  | { readonly kind: 'out-of-memory' };

/** Runs one job at a time. */
export interface Thread {
  run(request: JobRequest): void;
  /** Ends the thread, even in the middle of a job. */
  stop(): void;
}

export type StartThread = (onEvent: (event: ThreadEvent) => void) => Thread;
