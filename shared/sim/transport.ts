import type { EventQueue, Delivery, Retry } from './event-queue.ts';
import type { Traffic } from './command.ts';
import { ConnectionRules } from './connection-rules.ts';
import type { Ledger } from './ledger.ts';
import type { Network } from './network.ts';
import type { Body } from './node.ts';
import type { Setup } from './setup.ts';
import { Streams, type Stalled, type StreamsState } from './streams.ts';
import type { Flight, LossCause, TimelineEvent, Waiting } from './timeline.ts';

/**
 * The way of messages between nodes, which it names by their place. Replicas talk over TCP connections: a cut delays
 * what they say, and loses it only if one of them closes the connection. Clients' requests and datagrams are lost.
 */
export class Transport {
  readonly #setup: Setup;
  readonly #network: Network;
  readonly #eventQueue: EventQueue;
  readonly #ledger: Ledger;
  readonly #streams: Streams;
  readonly #rules: ConnectionRules;

  observe: ((event: TimelineEvent) => void) | null = null;

  constructor(setup: Setup, network: Network, eventQueue: EventQueue, ledger: Ledger) {
    this.#setup = setup;
    this.#network = network;
    this.#eventQueue = eventQueue;
    this.#ledger = ledger;
    this.#streams = new Streams(setup.nodes.length, setup.protocol.streams?.waitingMax);
    this.#rules = new ConnectionRules(setup);
  }

  send(from: number, to: number, number: number, body: Body, now: number): void {
    const flows = this.#streams.flow(from, to) && this.#network.isOpen(from, to);
    if (!flows) {
      const lane = this.#rules.laneOf(body);
      if (lane !== null && !this.#admits(from, to, lane, now)) {
        this.#hold(this.#stall(from, to, lane, now, now), this.#leave(from, to, number, body, now, now), now);
        return;
      }
    }
    const arrivals = this.#network.send(from, to, number, trafficOf(body), now);
    if (typeof arrivals === 'string') {
      const delivery = this.#leave(from, to, number, body, now, now);
      const lane = this.#rules.laneOf(body);
      if (lane === null) this.lose(delivery, arrivals, now);
      else this.#hold(this.#stall(from, to, lane, now, now), delivery, now);
      return;
    }
    // TCP sorts out what the network has doubled.
    const copies = arrivals.length > 1 && this.#rules.laneOf(body) !== null ? arrivals.slice(0, 1) : arrivals;
    for (const at of copies) this.#eventQueue.deliver(this.#leave(from, to, number, body, now, at));
  }

  /** True if a message that is due comes through; false if the network has it, or has lost it. */
  arrives(delivery: Delivery, now: number): boolean {
    const { from, to, body } = delivery;
    const isCut = this.#network.isCut(from, to, trafficOf(body), now);
    if (!isCut && this.#streams.flow(from, to)) return true;
    const lane = this.#rules.laneOf(body);
    if (lane === null) {
      if (isCut) this.lose(delivery, 'cut', now);
      return !isCut;
    }
    // TCP hands over in order: what was sent before it may still wait.
    const first = this.#streams.find(from, to, lane)?.waiting[0];
    if (!isCut && (first === undefined || first.number > delivery.number)) return true;
    this.#hold(this.#stall(from, to, lane, delivery.sentAt, now), delivery, now);
    return false;
  }

  /** The first message that waits is sent again. When it comes through, all others follow it. */
  retry({ at, from, to, lane }: Retry): void {
    const stalled = this.#streams.find(from, to, lane);
    if (stalled?.retryAt !== at) return;
    const first = stalled.waiting[0]?.number ?? 0;
    if (!this.#network.isWhole(from, to, at) || this.#network.loses(from, to, first, stalled.attempts + 1)) {
      const latest = this.#rules.givenUpAt(stalled);
      if (at >= latest) {
        this.#drop(stalled, at);
        this.#streams.close(from, to, lane);
      } else {
        this.#streams.postpone(stalled, at, latest);
        this.#schedule(stalled);
      }
      return;
    }
    this.#streams.end(stalled);
    if (stalled.isDead) {
      for (const delivery of stalled.waiting) this.lose(delivery, 'closed', at);
      this.#notifyClosed(to, from, lane, at);
      return;
    }
    if (stalled.isNew) this.#opened(from, to, lane, at);
    for (const delivery of stalled.waiting) {
      if (at - delivery.sentAt >= this.#rules.lifetimeOf(delivery.body)) {
        this.lose(delivery, 'expired', at);
        continue;
      }
      const sent = { ...delivery, at: this.#network.arrival(from, to, delivery.number, at) };
      this.#eventQueue.deliver(sent);
      if (this.observe !== null) this.observe({ kind: 'resent', at, flight: this.#flight(sent) });
    }
  }

  /**
   * Lets something happen to links. Where it cuts one between two nodes that are `up`, the next beat of each connection
   * over it is lost, so that attempts begin with that at the latest.
   */
  changeLinks(change: () => void, up: readonly number[], now: number): void {
    const whole = this.#rules.hasBeat ? this.#network.wholeLinks(up, now) : [];
    change();
    for (const [from, to] of whole) {
      if (this.#network.isWhole(from, to, now)) continue;
      for (let lane = 0; lane < this.#rules.lanes; lane++) {
        const next = this.#rules.beatAfter(now, lane);
        if (next !== null && !this.#streams.isClosed(from, to, lane)) this.#stall(from, to, lane, next, now);
      }
    }
  }

  /** A replica closes its connection to another: what waits in it is lost, and the other one is told as soon as it can be. */
  close(node: number, peer: number, lane: number, now: number): void {
    const own = this.#streams.find(node, peer, lane);
    if (own !== undefined) this.#drop(own, now);
    this.#streams.close(node, peer, lane);
    if (!this.#rules.isOneWay(lane)) this.#hangUp(node, peer, lane, now);
  }

  /** A process has died, and its connections with it. */
  ended(node: number, now: number): void {
    if (this.#rules.lanes === 0) return;
    for (const stalled of this.#streams.stalled) if (stalled.from === node) this.#drop(stalled, now);
    for (let peer = 0; peer < this.#setup.nodes.length; peer++) {
      // Where the link is whole, its operating system answers for it at once.
      if (peer === node || this.#network.isWhole(node, peer, now)) continue;
      for (let lane = 0; lane < this.#rules.lanes; lane++) this.#hangUp(node, peer, lane, now);
    }
  }

  /** A process has been started and connects to all others: connections to the one before it are over. */
  started(node: number, now: number): void {
    for (const stalled of this.#streams.stalled) {
      if (stalled.to !== node || !stalled.isDead || !this.#network.isWhole(node, stalled.from, now)) continue;
      this.#drop(stalled, now);
      this.#notifyClosed(node, stalled.from, stalled.lane, now);
    }
  }

  lose(delivery: Delivery, cause: LossCause, now: number): void {
    this.#ledger.counts.lost[cause]++;
    if (this.observe !== null) this.observe({ kind: 'lost', at: now, flight: this.#flight(delivery), cause });
  }

  delivered(delivery: Delivery, now: number): void {
    this.#ledger.counts.delivered++;
    if (this.observe !== null) this.observe({ kind: 'delivered', at: now, flight: this.#flight(delivery) });
  }

  /** Messages on their way, by arrival, and then those that wait for their stream. */
  flights(): Flight[] {
    const waiting = this.#streams.stalled.flatMap((stalled) =>
      stalled.waiting.map((delivery) => ({
        ...this.#flight(delivery),
        at: stalled.retryAt,
        waits: true as const,
      })),
    );
    return [...this.#eventQueue.deliveries().map((delivery) => this.#flight(delivery)), ...waiting];
  }

  waiting(): Waiting[] {
    const { nodes } = this.#setup;
    return this.#streams.stalled
      .filter(({ waiting }) => waiting.length > 0)
      .map(({ from, to, waiting, retryAt }) => ({
        from: nodes[from] ?? '',
        to: nodes[to] ?? '',
        count: waiting.length,
        retryAt,
      }));
  }

  save(): StreamsState {
    return this.#streams.save();
  }

  load(state: StreamsState): void {
    this.#streams.load(state);
  }

  /** A message leaves its node. `at`: when it arrives, if it does. */
  #leave(from: number, to: number, number: number, body: Body, now: number, at: number): Delivery {
    const delivery: Delivery = { kind: 'deliver', at, from, to, number, sentAt: now, body };
    this.#ledger.counts.sent++;
    if (this.observe !== null) this.observe({ kind: 'sent', at: now, flight: this.#flight(delivery) });
    return delivery;
  }

  /**
   * True if a message may go out now, false if it has to wait for others or for the link. Where only acknowledgements
   * are lost, messages go through until the first of them is sent again; then the sender holds back.
   */
  #admits(from: number, to: number, lane: number, now: number): boolean {
    const stalled = this.#streams.find(from, to, lane);
    const isCut = this.#network.isCut(from, to, 'replicas', now);
    if (stalled !== undefined && stalled.since <= now) {
      return (
        !isCut && !stalled.isNew && !stalled.isDead && stalled.attempts === 0 && stalled.waiting.length === 0
      );
    }
    if (isCut) return false;
    if (this.#network.isCut(to, from, 'replicas', now)) return !this.#stall(from, to, lane, now, now).isNew;
    if (this.#streams.opens(from, to, lane)) this.#opened(from, to, lane, now);
    return true;
  }

  #stall(from: number, to: number, lane: number, since: number, now: number): Stalled {
    const known = this.#streams.find(from, to, lane);
    if (known !== undefined) {
      if (known.since <= Math.max(since, now)) return known;
      // It was to begin with a beat, and a message comes before that: nothing waits in it yet.
      this.#streams.end(known);
    }
    const stalled = this.#streams.stall(from, to, lane, since, now);
    this.#schedule(stalled);
    return stalled;
  }

  #schedule({ retryAt, from, to, lane }: Stalled): void {
    this.#eventQueue.retry({ kind: 'retry', at: retryAt, from, to, lane });
  }

  #hold(stalled: Stalled, delivery: Delivery, now: number): void {
    const last = stalled.waiting.length > 1 ? stalled.waiting.at(-1) : undefined;
    if (last !== undefined && this.#rules.repeats(delivery.body, last.body)) {
      stalled.waiting.pop();
      this.lose(last, 'overflow', now);
    }
    const lost = this.#streams.hold(stalled, delivery);
    if (lost !== null) this.lose(lost, 'overflow', now);
    else if (this.observe !== null) this.observe({ kind: 'waits', at: now, flight: this.#flight(delivery) });
  }

  /** A new connection carries both ways: what the other end wanted to send follows, what it sent into the old one is lost. */
  #opened(from: number, to: number, lane: number, now: number): void {
    if (this.#rules.isOneWay(lane)) return;
    const back = this.#streams.find(to, from, lane);
    if (back === undefined) this.#streams.opens(to, from, lane);
    else if (back.isDead) {
      this.#drop(back, now);
      this.#notifyClosed(from, to, lane, now);
    } else if (back.isNew) {
      back.retryAt = now;
      this.#schedule(back);
    }
  }

  /** The other end of a connection that is closed hears of it: at once, or when the link lets it. */
  #hangUp(node: number, peer: number, lane: number, now: number): void {
    const theirs = this.#streams.find(peer, node, lane);
    // Two ends that both connect anew would end each other's attempts for ever; and one that has closed it knows.
    if (theirs?.isNew === true || this.#streams.isClosed(peer, node, lane)) return;
    if (theirs === undefined && this.#network.isWhole(node, peer, now))
      this.#notifyClosed(node, peer, lane, now);
    else this.#stall(peer, node, lane, now, now).isDead = true;
  }

  #notifyClosed(node: number, peer: number, lane: number, now: number): void {
    this.send(node, peer, -now, { kind: 'closed', lane }, now);
  }

  #drop(stalled: Stalled, now: number): void {
    this.#streams.end(stalled);
    for (const delivery of stalled.waiting) this.lose(delivery, 'closed', now);
  }

  #flight({ from, to, number, sentAt, at, body }: Delivery): Flight {
    const { nodes } = this.#setup;
    return { from: nodes[from] ?? '', to: nodes[to] ?? '', number, sentAt, at, body };
  }
}

function trafficOf(body: Body): Traffic {
  return body.kind === 'request' || body.kind === 'reply' ? 'clients' : 'replicas';
}
