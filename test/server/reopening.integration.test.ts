import { describe, expect, test } from 'vitest';
import { readRecording } from '#shared/recording/read.ts';
import { verifyRecording } from '#shared/recording/verify.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { WORKLOADS } from '#shared/workloads/index.ts';
import { headerFor } from '../support/recordings.ts';
import { ReopenedClass } from '../support/reopening.ts';
import { sweepEvery, sweepRow } from '../support/sweep.ts';

describe.each(sweepEvery(2, SYSTEMS).map(({ id }, row) => [id, row] as const))(
  'a class that comes back from the disk: %s',
  (system, row) => {
    test.each(sweepRow(WORKLOADS, row).map(({ id }) => id))('%s', async (workload) => {
      const lesson = await ReopenedClass.start({ ...headerFor(system, 3), workload, groups: {} });
      await lesson.live(11_000);
      await lesson.reopen();
      expect(lesson.opened.wrongCheckpoint).toBeNull();
      await lesson.live(21_000);
      expect(lesson.leftOut).toEqual([]);
      const { recording, damage } = readRecording(lesson.lines.join(''));
      expect(damage).toBeNull();
      expect(recording?.checkpoints.length).toBeGreaterThanOrEqual(3);
      expect(recording && verifyRecording(recording)).toBeNull();
    });
  },
);
