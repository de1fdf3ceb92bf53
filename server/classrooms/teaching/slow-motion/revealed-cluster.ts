import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { rankRequests, wasHeldUp, type RankedRequest } from '#shared/analysis/journey/choose.ts';
import { lookUp } from '#shared/base/table.ts';
import { dataOperations, type OperationRecord } from '#shared/sim/operation.ts';
import type { RoundSpan } from '#shared/wire/slow-motion.ts';
import { engineOf, recordedRunOf } from '../../../clusters/cluster-recording.ts';
import type { Cluster } from '../../../clusters/cluster.ts';
import type { BoardDeps, Student } from '../round/board.ts';
import { JourneyQueue } from './journey-queue.ts';

/** By request ID: a person, or a bot's node. Null where a request belongs to whoever sits at its node. */
type Senders = ReadonlyMap<string, string> | null;

/** One cluster's part of a revealed round: its requests, and their journeys. All of it follows from the recording. */
export class RevealedCluster {
  readonly cluster: Cluster;
  readonly span: RoundSpan;
  /** In the order in which they were sent. */
  readonly requests: readonly OperationRecord[];
  readonly journeys: JourneyQueue;
  readonly #findSenders: () => Promise<Senders>;
  #senders: Senders | undefined;
  #ranked: readonly RankedRequest[] | null = null;
  #hasHarm: boolean | null = null;

  constructor(
    { store, jobs }: Pick<BoardDeps, 'store' | 'jobs'>,
    cluster: Cluster,
    span: RoundSpan,
    findSenders: () => Promise<Senders>,
  ) {
    const { from, until } = span;
    this.cluster = cluster;
    this.span = span;
    this.#findSenders = findSenders;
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

  /** A student's requests, whichever node they sat at, the most telling first. Throws StoreError. */
  async requestsOf({ person, node }: Student): Promise<OperationRecord[]> {
    const senders = await this.#loadSenders();
    const isOwn = (request: OperationRecord): boolean =>
      senders === null ? request.node === node : senders.get(request.id) === person;
    return this.ranked.map(({ request }) => request).filter(isOwn);
  }

  /** The most telling of the requests that match. A student's harm comes before a bot's. Throws StoreError. */
  async bestOf(
    matches: (request: OperationRecord) => boolean,
  ): Promise<(RankedRequest & { readonly isByStudent: boolean }) | undefined> {
    const senders = await this.#loadSenders();
    const { seats } = this.cluster.sequencer.simulation.class;
    const isByStudent = ({ id, node }: OperationRecord): boolean =>
      senders === null ? lookUp(seats, node)?.by === 'student' : (senders.get(id) ?? node) !== node;
    const matching = this.ranked.filter(({ request }) => matches(request));
    const best = matching.find(({ request, isHarmed }) => isHarmed && isByStudent(request)) ?? matching[0];
    return best && { ...best, isByStudent: isByStudent(best.request) };
  }

  async #loadSenders(): Promise<Senders> {
    if (this.#senders === undefined) this.#senders = await this.#findSenders();
    return this.#senders;
  }

  /** The most telling first. */
  get ranked(): readonly RankedRequest[] {
    const { simulation } = this.cluster.sequencer;
    return (this.#ranked ??= rankRequests(simulation.world, fatesOf(simulation), this.requests));
  }
}
