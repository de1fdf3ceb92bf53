import type { Journey } from '#shared/analysis/journey/model.ts';
import { classroomOf } from '#shared/classroom/recording-id.ts';
import { readHeader } from '#shared/recording/read.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { OWN_REQUESTS_MAX, type ListedRound } from '#shared/story/list-round.ts';
import type { RoundScope } from '#shared/story/round-scope.ts';
import { RecentMap } from '#server/base/recent-map.ts';
import { JourneyQueue } from '#server/classrooms/teaching/slow-motion/journey-queue.ts';
import { Cancelled, QueueFull } from '#server/jobs/errors.ts';
import type { Jobs } from '#server/jobs/pool.ts';
import { describeError } from '#server/monitoring/log.ts';
import { readText } from '#server/stores/read-text.ts';
import { StoreError } from '#server/stores/store.ts';
import { ApiError } from '../route.ts';
import type { RunReviewDeps } from './run-reviews.ts';

/** `header`: the recording's first line. `sender`: as `senderOf` names them. */
export type JourneyQuery = {
  readonly recording: string;
  readonly header: string;
  readonly scope: RoundScope;
  readonly sender: string;
  readonly request: string | null;
  /** In free play, `sender` is a node. These are the operation IDs whose senders are known. */
  readonly known: { readonly own: readonly string[]; readonly others: readonly string[] };
};

type Round = Pick<ListedRound, 'bySender'> & { readonly journeys: JourneyQueue };

/** A hall's round keeps up to 3 MB of journeys. */
const ROUNDS_MAX = 32;
/** How many replays of one class may wait: a lecture has hundreds of clusters. */
const REPLAYS_MAX = 500;
/** Several lecture halls at once. */
const READERS_MAX = 5000;

const busy = (): ApiError =>
  new ApiError(503, 'overloaded', 'Too many slow motions are waiting. Try again in a moment.');
const cannotReplay = (): ApiError =>
  new ApiError(409, 'cannot-replay', "This round's recording is damaged, or too large to replay.");
const unknownRequest = (): ApiError =>
  new ApiError(404, 'unknown-request', 'The student has no such request in this round.');

/** The slow motions in students' stories. A round is listed once, and those who ask together share a replay. */
export class StoryJourneys {
  readonly #deps: RunReviewDeps;
  /** Null for a round that cannot be replayed. */
  readonly #rounds = new RecentMap<Promise<Round | null>>(ROUNDS_MAX);
  /** By class. */
  readonly #replays = new Map<string, { last: Promise<unknown>; count: number }>();
  #readers = 0;

  constructor(deps: RunReviewDeps) {
    this.#deps = deps;
  }

  /** One journey, and the requests that its sender can choose from. Throws ApiError and StoreError. */
  async find(query: JourneyQuery): Promise<{ journey: Journey; requests: readonly OperationRecord[] }> {
    if (this.#readers >= READERS_MAX) throw busy();
    this.#readers++;
    try {
      const round = await this.#roundOf(query);
      if (round === null) throw cannotReplay();
      const own = ownRequestsIn(round, query);
      const request = own.find(({ id }) => id === (query.request ?? id));
      const journey = request && (await round.journeys.get(request, { isUrgent: false }));
      if (!journey) throw unknownRequest();
      return { journey, requests: own };
    } catch (error) {
      if (error instanceof ApiError || error instanceof StoreError) throw error;
      if (error instanceof QueueFull || error instanceof Cancelled) throw busy();
      this.#deps.log.warn(describeError(error), 'failed to replay a recording for a slow motion');
      throw cannotReplay();
    } finally {
      this.#readers--;
    }
  }

  #roundOf(query: JourneyQuery): Promise<Round | null> {
    const key = `${query.recording} ${JSON.stringify(query.scope)}`;
    const known = this.#rounds.get(key);
    if (known !== undefined) return known;
    const round = this.#list(query);
    this.#rounds.set(key, round);
    round.catch(() => this.#rounds.delete(key));
    return round;
  }

  async #list({ recording, header, scope }: JourneyQuery): Promise<Round | null> {
    const engine = readHeader(header)?.engine;
    if (engine === undefined) return null;
    const listed = await this.#replay(recording, (jobs, text) =>
      jobs.run('listRound', { text, scope }, [engine]),
    );
    if (listed === null) return null;
    const { from, until, bySender } = listed;
    const journeys = new JourneyQueue((requests) =>
      this.#replay(recording, (jobs, text) =>
        jobs.run('followRequests', { text, from, until, requests }, [engine]),
      ),
    );
    return { bySender, journeys };
  }

  /** A class's replays take turns here, so that only the running one holds a recording's text. */
  async #replay<T>(recording: string, run: (jobs: Jobs, text: string) => Promise<T>): Promise<T> {
    const { store, pool } = this.#deps;
    const id = classroomOf(recording);
    const line = this.#replays.get(id) ?? { last: Promise.resolve(), count: 0 };
    if (line.count >= REPLAYS_MAX) throw busy();
    // Its own owner, so that neither the live class nor its story waits for a slow motion.
    const jobs = pool.jobsFor({ kind: 'class', id: `journeys ${id}` });
    const result = line.last.then(async () => run(jobs, (await readText(store, recording)) ?? ''));
    line.last = result.catch(() => undefined);
    line.count++;
    this.#replays.set(id, line);
    try {
      return await result;
    } finally {
      if (--line.count === 0) this.#replays.delete(id);
    }
  }
}

/** Those that the student is known to have sent, and then their node's that nobody else is known to have sent. */
function ownRequestsIn({ bySender }: Round, { sender, known }: JourneyQuery): OperationRecord[] {
  const [own, others] = [new Set(known.own), new Set(known.others)];
  const sent = own.size === 0 ? [] : [...bySender.values()].flat().filter(({ id }) => own.has(id));
  const unclaimed = bySender.get(sender)?.filter(({ id }) => !own.has(id) && !others.has(id)) ?? [];
  return [...sent, ...unclaimed].slice(0, OWN_REQUESTS_MAX);
}
