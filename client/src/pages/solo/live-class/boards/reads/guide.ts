import { READS_MAX, READS_SETUP, rightPredictionOf } from '#shared/boards/reads/model.ts';
import { judgeOf, harmToRead } from '#shared/boards/reads/results.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { networkAction, roundAction, type Guide, type GuideContext, type GuideStep } from '../../guide.ts';
import { t as common } from '../../messages.ts';
import { t } from './messages.ts';

export const guide: Guide = (context) => {
  const { cluster, node } = context;
  const round = cluster.classroom.roundOn('reads');
  if (round === null) return null;
  const { price, voters, canReveal, summary } = round.content;
  switch (round.phase) {
    case 'lobby': {
      const prompt = t.parts('welcome', { node, nodes: cluster.nodes.length });
      return { prompt, next: roundAction(cluster, t('action.start'), 'warm-up') };
    }
    case 'warm-up': {
      if (price === null) return null;
      const reads = answeredReads(context, 0);
      return new Set(reads.map(asksOwnCopy)).size === 2 || reads.length >= READS_MAX
        ? { prompt: t.parts('warmedUp'), next: roundAction(cluster, common('predict'), 'predict') }
        : { prompt: t.parts('warmUp'), next: 'player' };
    }
    case 'predict':
      return voters === 0
        ? { prompt: common.parts('prediction'), next: 'player' }
        : { prompt: common.parts('predicted'), next: networkAction(cluster, 'cut') };
    case 'paint':
      return partitionStep(context);
    default: {
      if (summary === null)
        return canReveal
          ? { prompt: t.parts('healed'), next: roundAction(cluster, common('reveal'), 'reveal') }
          : { prompt: common.parts('catchUp'), next: 'nodes' };
      if (rightPredictionOf(summary) !== null) return { prompt: t.parts('finished'), next: 'finished' };
      const perform = (): Promise<boolean> => cluster.classroom.startSetup(READS_SETUP);
      return { prompt: common.parts('harmless'), next: { label: t('action.again'), perform } };
    }
  }
};

function asksOwnCopy({ options }: OperationRecord): boolean {
  return options?.consistency === 'serializable';
}

/** The player's, from a virtual time on. */
function answeredReads({ simulation, node }: GuideContext, since: number): OperationRecord[] {
  return simulation.world.operations.filter(
    (read) => read.node === node && read.kind === 'read' && read.invoked >= since && read.returned !== null,
  );
}

/** The heal waits until the player has had a stale answer and an error, or has no reads left. */
function partitionStep(context: GuideContext): GuideStep {
  const { cluster, simulation } = context;
  const cutAt = cluster.live.entries.findLast(({ command }) => command.kind === 'cut')?.at ?? 0;
  const reads = answeredReads(context, cutAt);
  const judge = judgeOf(simulation.world.operations, simulation.now);
  const harms = reads.map(judge).flatMap((read) => (harmToRead(read) === null ? [] : read.verdict));
  if ((harms.includes('stale') && harms.includes('error')) || reads.length >= READS_MAX)
    return { prompt: common.parts('partition'), next: networkAction(cluster, 'heal') };
  return { prompt: t.parts(harms.includes('error') ? 'askOwn' : 'askMajority'), next: 'player' };
}
