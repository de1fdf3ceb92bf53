import { afterEach, expect, test, vi } from 'vitest';
import { LessonLibrary } from '#server/classrooms/teaching/lesson-library.ts';
import { JobPool } from '#server/jobs/pool.ts';
import { nestedThreads } from '#server/solo/job-thread.ts';
import { FakeClock } from '../support/clock.ts';
import { EXAMPLE } from '../teaching/example.ts';

/** Its script does not load, as when the browser has gone offline. */
class OfflineWorker {
  onerror;

  constructor() {
    setImmediate(() => this.onerror(new Event('error')));
  }

  postMessage(): void {}
}

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['has no nested workers', undefined],
  ['cannot load the nested worker', OfflineWorker],
])('a tab that %s runs its jobs itself', async (_, Worker) => {
  vi.stubGlobal('Worker', Worker);
  vi.stubGlobal('location', { href: 'worker.js' });
  const jobs = new JobPool(nestedThreads(null), new FakeClock()).jobsFor({ kind: 'upload', id: 'local' });
  const library = new LessonLibrary(300);
  await expect(library.load({ ...EXAMPLE, expected: 0 }, jobs)).rejects.toThrow('choice 1 comes true');
  expect((await library.load(EXAMPLE, jobs)).id).toBe(EXAMPLE.id);
});
