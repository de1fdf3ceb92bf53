import { headerOf } from '#server/classrooms/setup/class-setup.ts';
import type { Command, Entry } from '#shared/engine/command.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { byFeature, type Choice, type Design } from '#shared/boards/shop/design.ts';
import { ErrandLog, refOf } from '#shared/boards/shop/errands.ts';
import { nextPriceDrop } from '#shared/boards/shop/price-drop.ts';
import { judgeErrands } from '#shared/boards/shop/receipts.ts';
import { cardsOf, requestFor, tripFor, type Order } from '#shared/boards/shop/trip.ts';
import { operationId } from '#shared/sim/operation.ts';

export const all = (choice: Choice): Design => byFeature(() => choice);

/** A trip on the bare simulation, in which the test sends every request. Each node is its own shopper. */
export class ScriptedTrip {
  readonly entries: Entry[] = [];
  readonly header;
  readonly simulation;
  readonly trip;
  readonly log;

  /** A has 40% of the shoppers. */
  constructor(design: Design, shoppers: number, hubs = 0) {
    const inA = Math.round(0.4 * shoppers);
    const knobs = hubs === 0 ? {} : { hubs, minorityNodes: inA };
    const nodes = Array.from({ length: shoppers }, (_, i) => `n${i + 1}`);
    const form = {
      system: 'etcd',
      workload: 'shop',
      nodes: shoppers + hubs,
      spares: 0,
      knobs,
      stores: { ap: { system: 'last-write-wins', knobs } },
      ...(hubs === 0 && { groups: { A: nodes.slice(0, inA), B: nodes.slice(inA) } }),
    };
    this.header = headerOf(form, Infinity, 0, { id: 'shop', seed: 7 });
    this.simulation = createSimulation(this.header);
    this.trip = tripFor(1, design, shoppers);
    this.log = new ErrandLog(this.simulation.world.operations);
    this.pass(5000);
  }

  pass(ms: number): void {
    this.simulation.advance(this.simulation.now + ms);
  }

  apply(command: Command, ref: string | null = null): void {
    const entry = { seq: this.simulation.seq + 1, at: this.simulation.now, command, ref };
    this.entries.push(entry);
    this.simulation.apply(entry);
  }

  dropPrice(): void {
    const drop = nextPriceDrop(this.simulation, this.trip);
    if (drop !== null) this.apply(drop.command, drop.ref);
  }

  send(node: string, order: Order): void {
    const { feature } = order;
    const attempt = { shopper: node, feature, attempt: this.log.countAttempts(node, feature) + 1 };
    this.log.add(attempt, operationId(node, this.simulation.world.asked(node) + 1));
    const operation = requestFor(this.trip, order, node, cardsOf(this.header).byNode.get(node));
    this.apply({ kind: 'operate', node, operation }, refOf(this.trip, attempt));
  }

  judge() {
    return judgeErrands(this.simulation, this.trip, this.log.all);
  }
}
