import type { Simulation, PackedSeat } from '../../../shared/engine/api.ts';
import type { NodeId } from '../../../shared/sim/operation.ts';
import type { SeatInput } from '../../../shared/sim/timeline.ts';
import type { ServerPayload } from '../../../shared/wire/events.ts';
import type { Clock } from '../../clock.ts';
import type { Connection, PersonId } from './audience.ts';
import { Feed } from './feed.ts';

/** When each node last heard from each other, virtual time; kept from before anybody sits there. */
export type HeardTable = Map<NodeId, Map<NodeId, number>>;

/** Notes who hears from whom while a world runs. */
export function noteHeard(heard: HeardTable, node: NodeId, { at, input }: SeatInput): void {
  if (input.kind !== 'arrival') return;
  const row = heard.get(node);
  if (row === undefined) heard.set(node, new Map([[input.from, at]]));
  else row.set(input.from, at);
}

/** A node as its own student may see it: nothing in it tells of what others did. */
export function seatOf({ world }: Simulation, heard: HeardTable, node: NodeId): PackedSeat {
  return world.seat(node, Object.fromEntries(heard.get(node) ?? []));
}

/** Sending that one tick may do before people's messages get their turn. */
const BUDGET_MS = 15;

export interface FeedsDeps {
  readonly simulation: Simulation;
  readonly run: string;
  readonly heard: HeardTable;
  readonly clock: Clock;
  readonly summaryOf: (person: PersonId, node: NodeId) => ServerPayload<'class'>;
}

/** The feeds of everybody who sits at a node, or sat there a moment ago. Other nodes cost nothing. */
export class Feeds {
  readonly #simulation: Simulation;
  readonly #run: string;
  readonly #heard: HeardTable;
  readonly #clock: Clock;
  readonly #summaryOf: FeedsDeps['summaryOf'];
  readonly #feeds = new Map<PersonId, Feed>();
  readonly #at = new Map<NodeId, readonly Feed[]>();
  /** The feeds in the order in which they are sent a frame. */
  #turn = this.#feeds.values();
  #count = 0;

  constructor({ simulation, run, heard, clock, summaryOf }: FeedsDeps) {
    this.#simulation = simulation;
    this.#run = run;
    this.#heard = heard;
    this.#clock = clock;
    this.#summaryOf = summaryOf;
    simulation.world.onInput = (node, input) => {
      noteHeard(heard, node, input);
      const feeds = this.#at.get(node);
      if (feeds !== undefined) for (const feed of feeds) feed.take(input);
    };
  }

  get size(): number {
    return this.#feeds.size;
  }

  get(person: PersonId): Feed | undefined {
    return this.#feeds.get(person);
  }

  /** The feed of somebody at a node, made when they come to sit there. */
  open(person: PersonId, node: NodeId, realNow: number): Feed {
    const known = this.#feeds.get(person);
    if (known !== undefined) return known;
    // Staggered: the digests of three hundred nodes at the same moment would be a stall.
    const firstReportAt = realNow + 1000 + (this.#count++ % 40) * 100;
    const simulation = this.#simulation;
    const feed = new Feed(
      {
        run: this.#run,
        get now() {
          return simulation.now;
        },
        nodeDigest: () => simulation.world.nodeDigest(node),
        sendSeat: (connection) => this.#sendSeat(person, node, connection),
      },
      simulation.world.node(node).inputs,
      firstReportAt,
    );
    this.#feeds.set(person, feed);
    this.#at.set(node, [...(this.#at.get(node) ?? []), feed]);
    return feed;
  }

  /** Lets go of the run. */
  close(): void {
    this.#simulation.world.onInput = null;
  }

  drop(person: PersonId, node: NodeId): void {
    const feed = this.#feeds.get(person);
    this.#feeds.delete(person);
    this.#at.set(node, this.#at.get(node)?.filter((other) => other !== feed) ?? []);
  }

  /**
   * Sends frames to half of the seats, or to as many as the time allows; the others have their turn next. When
   * there is more to tell than can be told at once, frames become fewer and longer.
   */
  flush(): void {
    const deadline = this.#clock.now() + BUDGET_MS;
    for (let left = Math.ceil(this.#feeds.size / 2); left > 0; left--) {
      const now = this.#clock.now();
      if (now > deadline) return;
      this.#next()?.flush(now);
    }
  }

  flushAll(): void {
    const now = this.#clock.now();
    for (const feed of this.#feeds.values()) feed.flush(now);
  }

  #next(): Feed | undefined {
    const next = this.#turn.next();
    if (!next.done) return next.value;
    this.#turn = this.#feeds.values();
    return this.#turn.next().value;
  }

  #sendSeat(person: PersonId, node: NodeId, connection: Connection): void {
    const { header, plan } = this.#simulation;
    connection.send('engine', { engine: header.engine });
    connection.send('seat', {
      run: this.#run,
      system: header.system,
      knobs: plan.knobs,
      ...(header.stores === undefined ? {} : { stores: header.stores }),
      workload: header.workload,
      nodes: header.nodes,
      ...(header.spares === undefined ? {} : { spares: header.spares }),
      mirror: seatOf(this.#simulation, this.#heard, node),
      class: this.#summaryOf(person, node),
    });
  }
}
