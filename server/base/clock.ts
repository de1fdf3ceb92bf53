/** Time and timers. It is injected everywhere, so that a test can skip an hour at once. */
export interface Clock {
  /** Monotonic milliseconds, unaffected by changes to the machine's clock. */
  now(): number;
  /** Wall-clock milliseconds, for ages that outlast a restart: absence, retention and sign-in. Never in a simulation. */
  wall(): number;
  /** Runs a task once. Returns a function that cancels it. */
  after(ms: number, task: () => void): () => void;
  /** Runs a task periodically. Returns a function that stops it. */
  every(ms: number, task: () => void): () => void;
}

export const realClock: Clock = {
  now: () => performance.now(),
  wall: () => Date.now(),
  after(ms, task) {
    const timer = setTimeout(task, ms);
    return () => clearTimeout(timer);
  },
  every(ms, task) {
    const timer = setInterval(task, ms);
    return () => clearInterval(timer);
  },
};

export function sleep(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => clock.after(ms, resolve));
}

/** A wall-clock time in the format of recordings. */
export function isoTime(wall: number): string {
  return new Date(wall).toISOString();
}
