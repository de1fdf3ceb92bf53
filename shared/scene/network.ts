import { isFaultIn } from '#shared/describe/fault-kinds.ts';
import { keysOf, lookUp } from '#shared/base/table.ts';
import type { Command } from '#shared/engine/command.ts';
import type { Traffic } from '#shared/sim/command.ts';
import { Faults, type Quality } from '#shared/sim/faults.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { t } from './messages.ts';
import type { Note, Scene, SceneLink } from './model.ts';
import type { Block } from './overlay.ts';
import type { SceneContext } from './subject.ts';
import { duration, percent } from './units/units.ts';

/** The links between blocks grow with the square of their number. */
const BLOCKS_MAX = 10;
/** Where a large cluster has too many blocks to show, such as in a ring, a few stand for them all. */
const SAMPLE_BLOCKS = 5;
/** In a larger cluster, nodes are compared by their links to a sample of this size. */
const PROBES_MAX = 16;

type CutKind =
  | 'cut'
  | 'oneWay'
  | 'clientsOnly'
  | 'replicasOnly'
  | 'plannedCut'
  | 'plannedCutAndHeal'
  | 'plannedHeal';

/** The links of a cluster as they are, together with the faults that a question announces. */
export class SceneNetwork {
  readonly #subject: SceneContext;
  readonly #plannedCuts = new Map<number, Traffic | 'all'>();
  readonly #plannedQuality = new Map<number, Partial<Quality>>();
  readonly #healsNext: boolean;

  constructor(subject: SceneContext) {
    this.#subject = subject;
    const { planned } = subject.options;
    this.#healsNext = planned.some(({ kind }) => kind === 'heal' || kind === 'undo');
    if (planned.length > 0) this.#plan(planned);
  }

  /** The cluster's groups from left to right. Groups that overlap others, or stand alone, only serve grading. */
  namedBlocks(): Block[] {
    const { world } = this.#subject.simulation;
    const taken = new Set<NodeId>();
    const blocks = keysOf(world.groups)
      .map((name) => ({
        name,
        nodes: world.nodes.filter((node) => lookUp(world.groups, name)?.includes(node)),
      }))
      .filter(({ nodes }) => nodes.length > 0)
      .sort((a, b) => a.nodes.length - b.nodes.length)
      .filter(({ nodes }) => {
        if (nodes.some((node) => taken.has(node))) return false;
        for (const node of nodes) taken.add(node);
        return true;
      });
    if (blocks.length < 2 || blocks.length > BLOCKS_MAX) return [{ name: null, nodes: world.nodes }];
    const isLettered = blocks.every(({ name }) => name.length === 1);
    const place = ({ name, nodes }: (typeof blocks)[number]): number =>
      isLettered ? name.charCodeAt(0) : world.nodes.indexOf(nodes[0] ?? '');
    blocks.sort((a, b) => place(a) - place(b));
    const rest = world.nodes.filter((node) => !taken.has(node));
    return rest.length === 0 ? blocks : [...blocks, { name: null, nodes: rest }];
  }

  /** Splits blocks until the nodes of each have the same links. What does not fit is returned as `rest`. */
  split(blocks: readonly Block[], limit = BLOCKS_MAX): { blocks: Block[]; rest: NodeId[] } {
    if (this.#subject.simulation.world.faults.length === 0 && this.#plannedCuts.size === 0)
      return { blocks: [...blocks], rest: [] };
    const all = blocks.flatMap(({ nodes }) => nodes);
    const stride = Math.ceil(all.length / PROBES_MAX);
    const probes = all.filter((_, i) => i % stride === 0);
    const parts: Block[] = [];
    const rest: NodeId[] = [];
    for (const [i, { name, nodes }] of blocks.entries()) {
      const own: NodeId[][] = [];
      const room = limit - parts.length - (blocks.length - 1 - i);
      for (const node of nodes) {
        const part = own.find(([first = node]) => this.#areAlike(first, node, probes));
        if (part !== undefined) part.push(node);
        else if (own.length < room) own.push([node]);
        else rest.push(node);
      }
      parts.push(...own.map((part) => ({ name, nodes: part })));
    }
    const sample = Math.max(SAMPLE_BLOCKS, blocks.length);
    if (rest.length > 0 && all.length > PROBES_MAX && limit > sample) return this.split(blocks, sample);
    return { blocks: parts, rest };
  }

  links(blocks: readonly Block[]): SceneLink[] {
    const first = blocks.map(({ nodes }) => nodes[0] ?? '');
    const between = (from: number, to: number): SceneLink => {
      const { kind, ...state } = this.#link(first[from] ?? '', first[to] ?? '');
      const link = { from, to, ...state };
      // In a lesson, the text beside the picture says which direction has failed.
      const needsDirection = kind === 'oneWay' && this.#subject.options.isLive === true;
      return kind === 'cut' || kind === 'plannedCut' || needsDirection
        ? this.#markSingle(link, blocks)
        : link;
    };
    const all = first.flatMap((_, from) => first.slice(from + 1).map((__, i) => between(from, from + 1 + i)));
    return all
      .map((link) => this.#markHealed(link, blocks))
      .filter(({ from, to, label }) => to === from + 1 || label !== null);
  }

  /** Slow links inside the only block, which have no gap to be drawn in. */
  notes(blocks: readonly Block[]): Note[] {
    const [one, other] = blocks.length === 1 ? (blocks[0]?.nodes ?? []) : [];
    const label = one === undefined || other === undefined ? null : this.#qualityLabel(one, other);
    return label === null ? [] : [{ text: t('link.everyLink', { quality: label }), tone: 'plain' }];
  }

  #plan(planned: readonly Command[]): void {
    const { world } = this.#subject.simulation;
    const faults = new Faults(world.nodes, {});
    for (const name of keysOf(world.groups))
      faults.apply(
        { kind: 'group', name, nodes: [...(lookUp(world.groups, name) ?? [])] },
        world.now,
        () => null,
      );
    for (const command of planned) {
      if (command.kind === 'isolate' && command.node === 'leader' && world.leader === null) continue;
      if (isFaultIn(command, 'cut', 'quality')) faults.apply(command, world.now, () => world.leader);
    }
    for (const fault of faults.active) {
      if (fault.kind === 'link')
        for (const link of faults.resolve(fault.links)) this.#plannedQuality.set(link, fault.quality);
      else for (const link of faults.linksCutBy(fault)) this.#plannedCuts.set(link, fault.traffic ?? 'all');
    }
  }

  #linkNumber(from: NodeId, to: NodeId): number {
    const { nodes } = this.#subject.simulation.world;
    return nodes.indexOf(from) * nodes.length + nodes.indexOf(to);
  }

  #isCut(from: NodeId, to: NodeId, traffic: Traffic): boolean {
    if (this.#subject.simulation.world.isCut(from, to, traffic)) return true;
    const planned =
      this.#plannedCuts.size === 0 ? undefined : this.#plannedCuts.get(this.#linkNumber(from, to));
    return planned === 'all' || planned === traffic;
  }

  #areAlike(one: NodeId, other: NodeId, probes: readonly NodeId[]): boolean {
    const isCut = (from: NodeId, to: NodeId): boolean => this.#isCut(from, to, 'replicas');
    if (isCut(one, other) || isCut(other, one)) return false;
    return probes.every(
      (probe) =>
        probe === one ||
        probe === other ||
        (isCut(one, probe) === isCut(other, probe) && isCut(probe, one) === isCut(probe, other)),
    );
  }

  #link(left: NodeId, right: NodeId): Omit<SceneLink, 'from' | 'to'> & { readonly kind: CutKind | null } {
    const { world } = this.#subject.simulation;
    const directions = (traffic: Traffic): SceneLink['cut'] => {
      const isBackward = this.#isCut(right, left, traffic);
      if (this.#isCut(left, right, traffic)) return isBackward ? 'both' : 'forward';
      return isBackward ? 'backward' : 'none';
    };
    const [replicas, clients] = [directions('replicas'), directions('clients')];
    const cut = replicas === 'none' ? clients : replicas;
    if (cut === 'none') {
      const label = this.#qualityLabel(left, right) ?? this.#qualityLabel(right, left);
      const isPlanned = this.#plannedQuality.has(this.#linkNumber(left, right));
      return { kind: null, cut, isSlow: label !== null, isPlanned, label };
    }
    const isPlanned = (['replicas', 'clients'] as const).every(
      (traffic) => !world.isCut(left, right, traffic) && !world.isCut(right, left, traffic),
    );
    let kind: CutKind = cut === 'both' ? 'cut' : 'oneWay';
    if (replicas === 'none') kind = 'clientsOnly';
    else if (clients === 'none') kind = 'replicasOnly';
    else if (this.#healsNext) kind = isPlanned ? 'plannedCutAndHeal' : 'plannedHeal';
    else if (isPlanned && cut === 'both') kind = 'plannedCut';
    return { kind, cut, isSlow: false, isPlanned, label: t(`link.${kind}`) };
  }

  #qualityLabel(from: NodeId, to: NodeId): string | null {
    const { world, header } = this.#subject.simulation;
    const { delay, loss } = {
      ...world.quality(from, to),
      ...this.#plannedQuality.get(this.#linkNumber(from, to)),
    };
    const parts = [
      ...(delay > header.network.delay ? [duration(delay)] : []),
      ...(loss > 0 ? [t('link.loss', { share: percent(loss / 1_000_000) })] : []),
    ];
    return parts.length === 0 ? null : parts.join(', ');
  }

  /** One broken link divides nothing, so it must not look like a partition. */
  #markSingle(link: SceneLink, blocks: readonly Block[]): SceneLink {
    const ends = [link.from, link.to].flatMap((block) => blocks[block]?.nodes ?? []);
    if (ends.length !== 2) return link;
    const isBypassed = blocks.some(
      ({ nodes: [third = ''] }) =>
        !ends.includes(third) &&
        ends.every((end) => !this.#isCut(end, third, 'replicas') && !this.#isCut(third, end, 'replicas')),
    );
    if (!isBypassed) return link;
    if (link.cut === 'both')
      return { ...link, isSingle: true, label: link.isPlanned ? t('link.plannedSingle') : t('link.single') };
    const names = ends.map((end) => this.#subject.label(end));
    const [from = '', to = ''] = link.cut === 'forward' ? names : names.toReversed();
    return { ...link, isSingle: true, label: t('link.singleOneWay', { from, to }) };
  }

  /** Names the heal where there was a partition. A cut between two groups can have been nowhere else. */
  #markHealed(link: SceneLink, blocks: readonly Block[]): SceneLink {
    if (link.label !== null) return link;
    const { simulation, options } = this.#subject;
    const ends = [link.from, link.to].map((block) => blocks[block]?.nodes[0] ?? '');
    const wasCutIn = ({ groups, links }: Scene): boolean => {
      const [from, to] = ends
        .map((end) => groups.findIndex(({ nodes }) => nodes.some(({ ids }) => ids.includes(end))))
        .sort((a, b) => a - b);
      return links.some((old) => old.from === from && old.to === to && old.cut !== 'none' && !old.isPlanned);
    };
    const wasCut =
      (blocks.length === 2 && options.hasCutNodes !== true && (simulation.world.wholeSince ?? 0) > 0) ||
      (options.earlier ?? []).some(wasCutIn);
    return wasCut ? { ...link, label: t('link.healed') } : link;
  }
}
