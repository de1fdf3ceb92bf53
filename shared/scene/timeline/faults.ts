import { connectedSides, layOutCuts, type CutLayout } from '../../analysis/network/cuts.ts';
import { canonical, clone } from '../../base/json.ts';
import type { Command } from '../../engine/command.ts';
import { Faults } from '../../sim/faults.ts';
import type { NodeId } from '../../sim/operation.ts';
import type { SceneContext } from '../subject.ts';
import type { Band } from './model.ts';
import { timelineWords as words } from './words.ts';

/** Up to this many nodes of a side are named; more are counted. */
const NAMES_MAX = 3;

type TimedCommand = { readonly at: number; readonly command: Command };
type Condition = Pick<Band, 'kind' | 'label' | 'sides'>;

/**
 * The faults of a run, including planned ones. A cluster does not remember past faults, so they are replayed from its
 * script and then corrected by its present state, which an instructor may have changed.
 */
export function faultBands(subject: SceneContext): Band[] {
  const { simulation, options, history } = subject;
  const { now } = simulation;
  const { steps = [], offset = 0 } = options;
  const scripted = steps
    .map(({ at, command }) => ({ at: at + offset, command }))
    .filter(({ at }) => at < now);
  // A request that crashes its own node ends at that moment.
  const crashes = history.flatMap(({ node, options, returned, class: outcome }): TimedCommand[] =>
    options?.['crash'] === undefined || returned === null || outcome !== 'info'
      ? []
      : [{ at: returned, command: { kind: 'crash', node, disk: 'kept' } }],
  );
  const replay = new FaultReplay(subject);
  for (const step of [...scripted, ...crashes].sort((a, b) => a.at - b.at)) replay.apply(step, false);
  replay.catchUp();
  for (const [i, command] of options.planned.entries())
    replay.apply({ at: plannedTime(subject, i), command }, true);
  return replay.bands;
}

export function plannedTime({ simulation: { now }, options }: SceneContext, index: number): number {
  const at = options.plannedAt?.[index];
  return at === undefined ? now + 1 + index : Math.max(now, at + (options.offset ?? 0));
}

class FaultReplay {
  readonly #subject: SceneContext;
  readonly #network: Faults;
  readonly #stopped = new Map<NodeId, 'crash' | 'freeze'>();
  readonly #open = new Map<string, Band>();
  readonly #closed: Band[] = [];

  constructor(subject: SceneContext) {
    const { nodes, groups } = subject.simulation.world;
    this.#subject = subject;
    this.#network = new Faults(nodes, clone(groups) as Record<string, NodeId[]>);
  }

  get bands(): Band[] {
    return [...this.#closed, ...this.#open.values()].sort((a, b) => a.from - b.from);
  }

  apply({ at, command }: TimedCommand, isPlanned: boolean): void {
    const { world } = this.#subject.simulation;
    switch (command.kind) {
      case 'crash':
      case 'pause':
        this.#stopped.set(command.node, command.kind === 'crash' ? 'crash' : 'freeze');
        break;
      case 'restart':
      case 'resume':
        this.#stopped.delete(command.node);
        break;
      case 'cut':
      case 'isolate':
      case 'shape':
      case 'sever':
      case 'link':
      case 'heal':
      case 'undo':
      case 'group':
      case 'move':
        this.#network.apply(command, at, () => world.leaders.findLast((one) => one.at <= at)?.node ?? null);
        break;
      default:
        return;
    }
    this.#record(at, isPlanned);
  }

  /** Adopts the cluster's present faults. Its slow links are left out, because they include fixed distances. */
  catchUp(): void {
    const { world } = this.#subject.simulation;
    const replayed = this.#network.save();
    const faults = [
      ...replayed.faults.filter(({ kind }) => kind === 'link'),
      ...world.faults.filter(({ kind }) => kind !== 'link'),
    ];
    this.#network.load({ ...replayed, faults });
    this.#stopped.clear();
    for (const node of world.nodes) {
      const { up, paused } = world.node(node);
      if (!up || paused) this.#stopped.set(node, up ? 'freeze' : 'crash');
    }
    this.#record(world.now, false);
  }

  #record(at: number, isPlanned: boolean): void {
    const conditions: Condition[] = [
      ...this.#partition(),
      ...this.#slowLinks(),
      ...[...this.#stopped].map(([node, kind]) => ({ kind, label: words[kind], sides: [[node]] })),
    ];
    const current = new Map(conditions.map((condition) => [canonical(condition), condition]));
    for (const [key, band] of this.#open) {
      if (current.has(key)) continue;
      this.#open.delete(key);
      if (band.from < at) this.#closed.push({ ...band, until: at });
    }
    for (const [key, condition] of current)
      if (!this.#open.has(key)) this.#open.set(key, { ...condition, from: at, until: null, isPlanned });
  }

  #partition(): Condition[] {
    const cuts = this.#network.active.filter((fault) => fault.kind !== 'link');
    const { nodes } = this.#subject.simulation.world;
    const layout = layOutCuts({ nodes, groups: this.#network.groups, faults: cuts });
    const { sides, isOneWay } = cutSidesOf(layout);
    if (sides.length === 0) return [];
    const [from = '', to = ''] = sides.map((side) => this.#nameOf(side));
    const isPartial = connectedSides(layout).length === 1;
    let label = isPartial ? words.partial : words.partition;
    if (isOneWay) label = words.blocked(from, to);
    else if (cuts.every(({ traffic }) => traffic === 'clients')) label = words.clientsOnly;
    else if (cuts.every(({ traffic }) => traffic === 'replicas')) label = words.replicasOnly;
    else if (isPartial && sides.flat().length === 2) label = words.single;
    if (cuts.every(({ flap }) => flap !== undefined)) label = words.flapping(label);
    return [{ kind: 'partition', label, sides }];
  }

  #slowLinks(): Condition[] {
    const { world, header } = this.#subject.simulation;
    const qualities = new Map<number, { delay?: number; loss?: number }>();
    for (const fault of this.#network.active) {
      if (fault.kind !== 'link') continue;
      for (const link of this.#network.resolve(fault.links))
        qualities.set(link, { ...qualities.get(link), ...fault.quality });
    }
    const byLabel = new Map<string, number[]>();
    for (const [link, { delay = 0, loss = 0 }] of qualities) {
      const label = [
        ...(delay > header.network.delay ? [words.slow(delay)] : []),
        ...(loss > 0 ? [words.lossy(loss)] : []),
      ].join(', ');
      const links = byLabel.get(label) ?? [];
      links.push(link);
      if (label !== '') byLabel.set(label, links);
    }
    return [...byLabel].map(([label, links]) => ({
      kind: 'slow',
      label,
      sides: endsOf(links, world.nodes),
    }));
  }

  #nameOf(side: readonly NodeId[]): string {
    return sideName(side, (node) => this.#subject.label(node));
  }
}

export function sideName(side: readonly NodeId[], label: (node: NodeId) => string): string {
  return side.length > NAMES_MAX ? words.nodes(side.length) : side.map(label).join(', ');
}

/**
 * The sides of a complete partition. Those of a partial one are the ends of its cuts: two if a single cut runs between
 * them, the senders first if it is one-way, and otherwise all as one.
 */
function cutSidesOf(layout: CutLayout): { sides: readonly (readonly NodeId[])[]; isOneWay: boolean } {
  const { zones, blockage } = layout;
  const isBlocked = (from: number, to: number): boolean => blockage(from, to) !== 'none';
  const all = [...zones.keys()];
  const ends = all.filter((one) => all.some((other) => isBlocked(one, other) || isBlocked(other, one)));
  const [first, second] = ends;
  if (first === undefined || second === undefined) return { sides: [], isOneWay: false };
  if (ends.length === 2) {
    const ordered = isBlocked(first, second) ? [first, second] : [second, first];
    const isOneWay = isBlocked(first, second) !== isBlocked(second, first);
    return { sides: ordered.map((zone) => zones[zone] ?? []), isOneWay };
  }
  const sides = connectedSides(layout);
  return { sides: sides.length > 1 ? sides : [ends.flatMap((zone) => zones[zone] ?? [])], isOneWay: false };
}

/**
 * Splits the ends of some directed links into sides that have exactly those links between them: from the first side to
 * the second if they are one-way. Where no such split exists, all ends form one side.
 */
function endsOf(links: readonly number[], nodes: readonly NodeId[]): NodeId[][] {
  const all = new Set(links);
  const has = (from: number, to: number): boolean => all.has(from * nodes.length + to);
  const indices = nodes.map((_, i) => i);
  const ends = indices.filter((one) => indices.some((other) => has(one, other) || has(other, one)));
  const named = (side: readonly number[]): NodeId[] => side.flatMap((i) => nodes[i] ?? []);
  const senders = ends.filter((one) => ends.some((other) => has(one, other)));
  const receivers = ends.filter((one) => !senders.includes(one));
  if (
    senders.length * receivers.length === all.size &&
    senders.every((one) => receivers.every((other) => has(one, other)))
  )
    return [named(senders), named(receivers)];
  const sides: number[][] = [];
  for (const end of ends) {
    const side = sides.find(([first = end]) => !has(first, end));
    if (side === undefined) sides.push([end]);
    else side.push(end);
  }
  const sideOf = new Map(sides.flatMap((side) => side.map((end) => [end, side])));
  const isExact = ends.every((one) =>
    ends.every((other) => has(one, other) === (sideOf.get(one) !== sideOf.get(other))),
  );
  return (isExact ? sides : [ends]).map(named);
}
