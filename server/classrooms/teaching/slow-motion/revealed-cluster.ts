import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { rankRequests, wasHeldUp, type RankedRequest } from '#shared/analysis/journey/choose.ts';
import { dataOperations, type OperationRecord } from '#shared/sim/operation.ts';
import type { RoundSpan } from '#shared/wire/slow-motion.ts';
import { engineOf, recordedRunOf } from '../../../clusters/cluster-recording.ts';
import type { Cluster } from '../../../clusters/cluster.ts';
import type { BoardDeps } from '../round/board.ts';
import { JourneyQueue } from './journey-queue.ts';

/** One cluster's part of a revealed round: its requests, and their journeys. All of it follows from the recording. */
export class RevealedCluster {
  readonly cluster: Cluster;
  readonly span: RoundSpan;
  /** In the order in which they were sent. */
  readonly requests: readonly OperationRecord[];
  readonly journeys: JourneyQueue;
  #ranked: readonly RankedRequest[] | null = null;
  #hasHarm: boolean | null = null;

  constructor({ store, jobs }: Pick<BoardDeps, 'store' | 'jobs'>, cluster: Cluster, span: RoundSpan) {
    const { from, until } = span;
    this.cluster = cluster;
    this.span = span;
    this.requests = dataOperations(cluster.sequencer.simulation.world.operations).filter(
      ({ invoked }) => invoked >= from && invoked <= until,
    );
    this.journeys = new JourneyQueue(async (requests) => {
      const { text, seq, now } = await recordedRunOf(store, cluster);
      // A crash may have lost the last moments before the reveal.
      const input = { text, from, until: { seq, now: Math.min(now, until) }, requests };
      return jobs.run('followRequests', input, [engineOf(cluster)]);
    });
  }

  /** The reveal waits for this, so it avoids ranking a hall's requests if it can. */
  get hasHarm(): boolean {
    return (this.#hasHarm ??= this.requests.some(wasHeldUp) || this.ranked[0]?.isHarmed === true);
  }

  /** The most telling first. */
  get ranked(): readonly RankedRequest[] {
    const { simulation } = this.cluster.sequencer;
    return (this.#ranked ??= rankRequests(simulation.world, fatesOf(simulation), this.requests));
  }
}
