import type { Simulation } from '#shared/engine/api.ts';
import { openDecisions } from '#shared/engine/open-decisions.ts';
import type { OpenDecision } from '#shared/sim/decision.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { ClusterHost } from './cluster-deps.ts';

/** Real seconds that a student has for a decision, unless the teacher changes it. */
export const DEFAULT_DECISION_SECONDS = 15;
/** After this many missed decisions in a row, the cluster stops waiting for a student. */
const MISSES_MAX = 2;
/** A longer gap between two ticks is a server stall, and the excess is not charged to the student. */
const TICK_MAX_MS = 500;

type Limits = Pick<ClusterHost, 'decisionLimitMs' | 'timeFactorAt'>;

/** `givenUp`: the decisions with this deadline that have been left to the rule. `waitedMs` is for the one with `id`. */
type Wait = { readonly id: string; readonly due: number; readonly givenUp: string[]; waitedMs: number };

/**
 * Pauses virtual time for the open decisions of connected students who still have time. When it stops waiting, the
 * node's timer fires and the protocol's rule decides.
 */
export class DecisionGate {
  readonly #simulation: Simulation;
  readonly #limits: Limits;
  readonly #waits = new Map<NodeId, Wait>();
  readonly #misses = new Map<NodeId, number>();
  #tickedAt: number | null = null;
  #reported = '';

  constructor(simulation: Simulation, limits: Limits) {
    this.#simulation = simulation;
    this.#limits = limits;
  }

  /** The nodes whose students are deciding. */
  get awaited(): NodeId[] {
    return this.#simulation.header.nodes.filter((node) => this.openAt(node) !== null);
  }

  get sittingOut(): NodeId[] {
    return this.#simulation.header.nodes.filter((node) => this.isSittingOut(node));
  }

  /** Whether time is paused for a decision. */
  get isWaiting(): boolean {
    return this.stopAt <= this.#simulation.now;
  }

  /** The virtual time to stop at: just before the earliest timer of an awaited decision. */
  get stopAt(): number {
    let stop = Infinity;
    for (const node of this.#simulation.header.nodes)
      stop = Math.min(stop, (this.openAt(node)?.due ?? Infinity) - 1);
    return stop;
  }

  /** The decision that a node's student can make now. */
  openAt(node: NodeId): OpenDecision | null {
    return this.queueAt(node)[0] ?? null;
  }

  /** That decision, and those that follow it without any wait for other nodes. */
  queueAt(node: NodeId): OpenDecision[] {
    if (!this.#isPlaying(node)) return [];
    return openDecisions(this.#simulation.world, node).filter(
      ({ id, due, chosen }) => chosen === null && !this.#givenUp(node, due).includes(id),
    );
  }

  /** Real time that a node's student has for one decision; null without a limit. */
  limitMs(node: NodeId): number | null {
    const limit = this.#limits.decisionLimitMs();
    return limit === null ? null : limit * this.#limits.timeFactorAt(node);
  }

  /** Real time left for a node's open decision; null without a limit. */
  leftMs(node: NodeId): number | null {
    const [open, limit] = [this.openAt(node), this.limitMs(node)];
    if (open === null || limit === null) return null;
    return Math.max(0, Math.round(limit - (this.#waitFor(node, open)?.waitedMs ?? 0)));
  }

  isSittingOut(node: NodeId): boolean {
    return (this.#misses.get(node) ?? 0) >= MISSES_MAX;
  }

  /** Called when the node's student responds, or the node gets a new student. */
  clearMisses(node: NodeId): void {
    this.#misses.delete(node);
  }

  /** Leaves open decisions to the protocol's rule. It counts as a miss only if the default time was used up. */
  skip(): void {
    for (const [node, wait] of this.#openWaits()) {
      this.#giveUp(
        node,
        wait,
        wait.waitedMs >= 1000 * DEFAULT_DECISION_SECONDS * this.#limits.timeFactorAt(node),
      );
      wait.givenUp.push(...this.queueAt(node).map(({ id }) => id));
    }
  }

  /** Counts down. `now`: real milliseconds. `isCounting`: false while students are unable to decide. */
  tick(now: number, isCounting: boolean): void {
    const elapsed = isCounting ? Math.min(TICK_MAX_MS, now - (this.#tickedAt ?? now)) : 0;
    this.#tickedAt = now;
    for (const [node, wait] of this.#openWaits()) {
      wait.waitedMs += elapsed;
      if (wait.waitedMs >= (this.limitMs(node) ?? Infinity)) this.#giveUp(node, wait, true);
    }
  }

  /** Whether a decision has opened or closed, or time has paused for one, since the previous call. */
  takeUpdate(): boolean {
    const before = this.#reported;
    const open = this.#simulation.header.nodes.map((node) => this.openAt(node)?.id);
    this.#reported = [this.isWaiting, this.#simulation.world.moves?.length, ...open].join();
    return this.#reported !== before;
  }

  #giveUp(node: NodeId, wait: Wait, isMiss: boolean): void {
    wait.givenUp.push(wait.id);
    if (isMiss) this.#misses.set(node, (this.#misses.get(node) ?? 0) + 1);
  }

  #openWaits(): [NodeId, Wait][] {
    return this.#simulation.header.nodes.flatMap((node): [NodeId, Wait][] => {
      const open = this.openAt(node);
      if (open === null) return [];
      const wait = this.#waitFor(node, open) ?? {
        id: open.id,
        due: open.due,
        givenUp: this.#givenUp(node, open.due),
        waitedMs: 0,
      };
      this.#waits.set(node, wait);
      return [[node, wait]];
    });
  }

  #givenUp(node: NodeId, due: number): string[] {
    const wait = this.#waits.get(node);
    return wait?.due === due ? wait.givenUp : [];
  }

  #waitFor(node: NodeId, { id, due }: OpenDecision): Wait | null {
    const wait = this.#waits.get(node);
    return wait?.id === id && wait.due === due ? wait : null;
  }

  #isPlaying(node: NodeId): boolean {
    const seat = this.#simulation.class.seats[node];
    return seat?.by === 'student' && seat.is === 'here' && !this.isSittingOut(node);
  }
}
