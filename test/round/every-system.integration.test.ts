import { expect, test } from 'vitest';
import { resultHeadline, truthText } from '#client/src/features/boards/plain/verdict-text.ts';
import { freePlaySteps } from '#client/src/features/story/run-steps.ts';
import { chaptersOf } from '#server/classrooms/views/story/class-story.ts';
import { judgeScript } from '#shared/analysis/analysed-run.ts';
import { NOTHING_PROMISED } from '#shared/analysis/targets.ts';
import { tradeOffOf, unservedIn } from '#shared/analysis/trade-off.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import { readRecording } from '#shared/recording/read.ts';
import { reviewRun } from '#shared/story/review-run.ts';
import { drawRequest } from '#shared/workloads/load.ts';
import { sweepEvery, sweepRow } from '../support/sweep.ts';
import { ownViewOf, PlainClass } from './plain-class.ts';

const CASES = currentEngine.systems.flatMap((system, row) => {
  const offered = currentEngine.workloads.filter((one) => one.id !== 'canvas');
  return sweepRow(offered, row).map((workload) => [system.id, workload.id, workload] as const);
});

test.each(sweepEvery(3, CASES))(
  'on %s with %s, wall, phones, judge and story agree',
  async (system, _, workload) => {
    const plain = await PlainClass.open(system, workload.id);
    const { room } = plain;
    let draws = 0;
    async function everybodySends(times: number): Promise<void> {
      for (let i = 0; i < times; i++)
        for (const student of room.students) await plain.send(student, drawRequest(workload, draws++), 300);
    }
    await everybodySends(1);
    await plain.cut();
    await everybodySends(3);
    await room.pass(2000);
    await plain.heal();
    // With time paused, everybody judges the same moment.
    await plain.command({ kind: 'hold', held: true });
    const [verdict] = await plain.show('reveal');

    const { stored, act } = room.classroom;
    const { id } = act.first.cluster;
    const text = room.medium.recordings.get(id);
    const { header, entries } = readRecording(text).recording;
    const judged = judgeScript(
      { header, entries, until: plain.simulation.now },
      NOTHING_PROMISED,
      () => undefined,
    );
    const { stale, lost, scorecard } = judged.judgement;
    const found = tradeOffOf(judged);
    const harm = verdict.unserved + verdict.stale + verdict.lost + verdict.conflicts;
    expect(harm + verdict.unrelated).toBe(
      unservedIn(judged).size + stale.length + lost.length + scorecard.conflicts.opened,
    );
    for (const guarantee of ['consistency', 'availability'])
      if (verdict[guarantee] === 'given-up') expect(found[guarantee]).toBe('given-up');

    const phones = room.students.map((student) => ownViewOf(student).content);
    for (const { runs } of phones) expect(runs).toMatchObject([{ verdict }]);
    const truths = phones.flatMap((phone) => phone.truths);
    const idsThat = (wanted: string) => truths.flatMap((one) => (one.truth === wanted ? one.id : [])).sort();
    expect(truths).toHaveLength(draws);
    expect([idsThat('stale'), idsThat('lost')]).toEqual([stale.toSorted(), lost.toSorted()]);
    expect(truths.filter(({ isUnserved }) => isUnserved)).toHaveLength(verdict.unserved);

    const review = reviewRun({ text, captions: null });
    const run = { recording: id, system, workload: workload.id, state: 'ready', review } as const;
    const [chapter] = chaptersOf({ stored, isOver: false, runOf: () => run });
    const { text: title, detail } = resultHeadline('reveal', [verdict]);
    const [told] = freePlaySteps(chapter as never, null, []).outcome;
    expect(told.text).toMatchObject([{ text: `${title} ` }, { text: detail }]);
    for (const { operation, ...truth } of review.requests)
      expect(truthText(operation, truth)).toBe(
        truthText(
          operation,
          truths.find((one) => one.id === operation.id),
        ),
      );

    const compared = await plain.show('compare');
    expect(compared.map((one) => one.system)).toEqual([
      ...new Set([system, 'etcd', 'last-write-wins', 'vector-clock']),
    ]);
    expect(room.errors).toEqual([]);
  },
);
