// The replicator's backoff and startup delays, in milliseconds.

import { randomBelow, randomAt } from '../../base/random.ts';
import type { Job } from './types.ts';

/**
 * retries_per_request, half of health_threshold (replicator.ini), and the first backoff (couch_replicator_httpc.erl).
 */
const RETRIES = 5;
const RETRY_WINDOW = 60_000;
const RETRY_PAUSE = 250;

/**
 * The scheduler's interval and health_threshold (replicator.ini), and first backoff (couch_replicator_scheduler.erl).
 */
const SCHEDULER_INTERVAL = 60_000;
const HEALTH_THRESHOLD = 120_000;
const CRASH_PAUSE = 30_000;
const CRASH_DOUBLINGS = 10;

/** replicator.ini: startup_jitter. couch_replicator_clustering.erl: cluster_start_period. */
const STARTUP_JITTER = 5000;
const START_PERIOD = 5000;

/** The backoff before a failed request is retried. Null if the retries are used up, and the job crashes. */
export function pauseBeforeRetry({ failures, failing }: Job, now: number): number | null {
  if (failures > RETRIES || now - (failing ?? now) > RETRY_WINDOW) return null;
  return RETRY_PAUSE * 2 ** (failures - 1);
}

/** The job's new count of consecutive crashes. Running for more than two minutes resets it. */
export function crashesInRow({ crashes, began }: Job, now: number): number {
  return now - began > HEALTH_THRESHOLD ? 0 : crashes + 1;
}

/** How long a crashed job waits: an exponential backoff, plus the time until the scheduler's next run. */
export function pauseAfterCrash(crashes: number, random: number): number {
  const least = crashes === 0 ? 0 : CRASH_PAUSE * 2 ** Math.min(crashes - 1, CRASH_DOUBLINGS);
  return least + randomBelow(random, SCHEDULER_INTERVAL) + randomBelow(randomAt(random, 1), STARTUP_JITTER);
}

/** How long until the replications to all targets have started, each after a random jitter. */
export function pauseBeforeAll(random: number, targets: number): number {
  const pauses = Array.from({ length: targets }, (_, target) =>
    randomBelow(randomAt(random, target), STARTUP_JITTER),
  );
  return Math.max(0, ...pauses);
}

/** How long after the server's start the replication to the target with this index starts. */
export function pauseAfterStart(random: number, target: number): number {
  return START_PERIOD + randomBelow(randomAt(random, target), STARTUP_JITTER);
}
