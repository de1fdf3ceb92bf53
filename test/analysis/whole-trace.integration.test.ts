import { expect, test } from 'vitest';
import { traceAhead, tracedJourneys, traceToEnd } from '#server/jobs/tasks/trace-round.ts';
import { followRequests } from '#shared/analysis/journey/follow.ts';
import { GrowingRecording } from '#shared/recording/growing-recording.ts';
import { readRecording } from '#shared/recording/read.ts';
import { Replay } from '#shared/recording/replay.ts';
import { drawScenario, SYSTEM_IDS } from '../support/fault-scenario.ts';
import { record, textOf } from '../support/recordings.ts';
import { sweepSeeds } from '../support/sweep.ts';

test.each(SYSTEM_IDS)(
  'on %s, a round that is traced in parts has the journeys of a replay for one request',
  (system) => {
    for (const seed of sweepSeeds(10, 1)) {
      const { header, entries, until, description } = drawScenario(system, seed);
      const text = textOf(record(header, entries, until, 30_000));
      const roundAt = (now: number) => ({
        text,
        from: 0,
        until: { seq: entries.filter(({ at }) => at <= now).length, now },
      });
      const { operations } = new Replay(readRecording(text).recording).seek(until).world;
      const times = entries.filter(({ command }) => command.kind === 'operate').map(({ at }) => at);
      const memory = {};
      // Requests follow the first part, so the second has to start again.
      for (const now of [times[0], times.at(-1), times.at(-1) + 1234].filter((at) => at <= until))
        traceAhead(roundAt(now), memory);
      expect(tracedJourneys(operations, memory)).toBeNull();
      const first = traceToEnd({ ...roundAt(until), requests: operations.slice(0, 1) }, memory);
      const traced = { ...first, ...tracedJourneys(operations.slice(1), memory) };
      expect(Object.keys(traced), description).toEqual(operations.map(({ id }) => id));
      for (const request of [operations[0], operations.at(-1)])
        expect(traced[request.id], `${request.id} in ${description}`).toEqual(
          followRequests({ ...roundAt(until), requests: [request] })[request.id],
        );
    }
  },
);

test('a recording that is read as it grows equals one that is read at once, also from half a line', () => {
  const { header, entries, until } = drawScenario('etcd', 1);
  const text = textOf(record(header, entries, until, 10_000));
  const growing = new GrowingRecording();
  const lineEnds = [...text.matchAll(/\n/g)].map(({ index }) => index + 1);
  for (const [line, end] of lineEnds.entries()) {
    const written = text.slice(0, line % 5 === 4 ? end - 9 : end);
    expect(growing.read(written)).toEqual(readRecording(written).recording);
  }
  expect(growing.read(text).checkpoints).not.toEqual([]);
});
