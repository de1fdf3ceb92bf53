import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { rankRequests, wasHeldUp, type RankedRequest } from '#shared/analysis/journey/choose.ts';
import { lookUp } from '#shared/base/table.ts';
import { groupBy } from '#shared/base/group-by.ts';
import { dataOperations, type OperationRecord } from '#shared/sim/operation.ts';
import type { RoundSpan } from '#shared/wire/slow-motion.ts';
import type { Cluster } from '#server/clusters/cluster.ts';
import type { Senders, Student } from '../round/board.ts';
import { JourneyQueue } from './journey-queue.ts';
import type { JourneySource } from './journey-source.ts';

/** Neither the teacher's request nor the event loop waits long for this many journeys from a trace. */
const TRACED_BATCH_MAX = 100;

type PlacedRequest = { readonly request: OperationRecord; readonly rank: number };

/** One cluster's part of a revealed round: its requests, and their journeys. All of it follows from the recording. */
export class RevealedCluster {
  readonly cluster: Cluster;
  readonly span: RoundSpan;
  /** In the order in which they were sent. */
  readonly requests: readonly OperationRecord[];
  readonly journeys: JourneyQueue;
  readonly #findSenders: () => Promise<Senders>;
  #senders: Promise<Senders> | undefined;
  #ranked: readonly RankedRequest[] | null = null;
  #bySender: ReadonlyMap<string | null | undefined, readonly PlacedRequest[]> | undefined;
  #hasHarm: boolean | null = null;

  constructor(source: JourneySource, until: number, findSenders: () => Promise<Senders>) {
    const { cluster, from } = source;
    this.cluster = cluster;
    this.span = { from, until };
    this.#findSenders = findSenders;
    this.requests = dataOperations(cluster.sequencer.simulation.world.operations).filter(
      ({ invoked }) => invoked >= from && invoked <= until,
    );
    this.journeys = new JourneyQueue(
      (requests) => source.find(requests, until),
      () => (source.hasSession ? TRACED_BATCH_MAX : undefined),
    );
  }

  /** The reveal waits for this, so it avoids ranking a hall's requests if it can. */
  get hasHarm(): boolean {
    return (this.#hasHarm ??= this.requests.some(wasHeldUp) || this.ranked[0]?.isHarmed === true);
  }

  /** A student's requests, whichever node they sat at, the most telling first. Throws StoreError. */
  async requestsOf({ person, node }: Student): Promise<OperationRecord[]> {
    const senders = await this.#loadSenders();
    this.#bySender ??= groupBy(
      this.ranked.map(({ request }, rank) => ({ request, rank })),
      ({ request }) => senders.get(request.id),
    );
    const unattributed = this.#bySender.get(null)?.filter(({ request }) => request.node === node) ?? [];
    const own = [...(this.#bySender.get(person) ?? []), ...unattributed];
    return own.sort((a, b) => a.rank - b.rank).map(({ request }) => request);
  }

  /** The most telling of the requests that match. A student's harm comes before a bot's. Throws StoreError. */
  async bestOf(
    matches: (request: OperationRecord) => boolean,
  ): Promise<(RankedRequest & { readonly isByStudent: boolean }) | undefined> {
    const senders = await this.#loadSenders();
    const { seats } = this.cluster.sequencer.simulation.class;
    const isByStudent = ({ id, node }: OperationRecord): boolean =>
      senders.get(id) === null ? lookUp(seats, node)?.by === 'student' : (senders.get(id) ?? node) !== node;
    const matching = this.ranked.filter(({ request }) => matches(request));
    const best = matching.find(({ request, isHarmed }) => isHarmed && isByStudent(request)) ?? matching[0];
    return best && { ...best, isByStudent: isByStudent(best.request) };
  }

  /** A whole hall may ask at once. */
  #loadSenders(): Promise<Senders> {
    return (this.#senders ??= this.#findSenders().catch((error: unknown) => {
      this.#senders = undefined;
      throw error;
    }));
  }

  /** The most telling first. */
  get ranked(): readonly RankedRequest[] {
    const { simulation } = this.cluster.sequencer;
    return (this.#ranked ??= rankRequests(simulation.world, fatesOf(simulation), this.requests));
  }
}
