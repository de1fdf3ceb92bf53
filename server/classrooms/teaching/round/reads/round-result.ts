import type { JudgedRead, ReadsData, Result } from '../../../../../shared/boards/reads/model.ts';
import { replayOf } from '../../../../../shared/boards/reads/replay.ts';
import { isBlamed, judgeOf, summarize, type Outcome } from '../../../../../shared/boards/reads/results.ts';
import type { OperationRecord } from '../../../../../shared/sim/operation.ts';
import type { Jobs } from '../../../../jobs/pool.ts';
import type { ReadLog } from './read-log.ts';

/** Judges a round's reads. Without `jobs` there is no replay, and so no blame. Throws what `Jobs.run` throws. */
export async function judgeReads(
  round: number,
  { predictions, cutAt }: ReadsData['state'],
  logs: readonly ReadLog[],
  jobs: Jobs | null,
): Promise<Result> {
  const all: JudgedRead[] = [];
  const reads: Result['reads'] = {};
  const control: Outcome[] = [];
  for (const log of logs) {
    const { simulation } = log.cluster.sequencer;
    const byOperation = new Map(log.all.map((read) => [log.operationOf(read), read]));
    // A read from the warm-up that was still under way belongs to the cut.
    const isInCut = (operation: OperationRecord): boolean =>
      byOperation.get(operation)?.stage === 'cut' ||
      (operation.returned ?? Infinity) > (cutAt[log.cluster.id] ?? Infinity);
    const operations = simulation.world.operations.filter((operation) => byOperation.has(operation));
    const inCut = operations.filter(isInCut);
    const outcomes = await jobs?.run('replayReads', replayOf(simulation, new Set(inCut)), [
      simulation.header.engine,
    ]);
    const controlOf = new Map(inCut.map((operation, index) => [operation, outcomes?.[index]]));
    control.push(...(outcomes ?? []));

    const judge = judgeOf(simulation.world.operations, simulation.now);
    for (const operation of operations) {
      const read = byOperation.get(operation);
      if (read === undefined) continue;
      const judgement = judge(operation);
      const { verdict, told, truth, waitMs } = judgement;
      const stage = controlOf.has(operation) ? 'cut' : 'healthy';
      const blamed = isBlamed(judgement, controlOf.get(operation));
      const judged: JudgedRead = [stage, read.choice, verdict, told, truth, waitMs, blamed];
      all.push(judged);
      if (read.reader !== read.node) (reads[read.reader] ??= []).push(judged);
    }
  }
  const summary = summarize(all, jobs && control, Object.values(predictions));
  return { round, summary, reads, predictions };
}
