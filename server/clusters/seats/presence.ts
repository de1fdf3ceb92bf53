import type { NodeId } from '../../../shared/sim/operation.ts';
import type { Command } from '../../../shared/engine/command.ts';
import type { Simulation } from '../../../shared/engine/api.ts';
import type { Clock } from '../../clock.ts';
import { newSecret } from '../../secrets.ts';

/** Prefixes the request ID of a pause or crash caused by a lost browser, so it can be undone even after a restart. */
const LOSS_PREFIX = 'loss-';

export type PresenceTimes = { readonly awayAfterMs: number; readonly lossAfterMs: number };

/** Submits a command without waiting for the result. */
export type Record = (command: Command, ref: string | null) => void;

/**
 * Records connects and disconnects as presence, and applies the class's `onLoss` policy to a node whose browser is
 * lost. Both have a grace period, so that a page reload goes unnoticed.
 */
export class Presence {
  readonly #simulation: Simulation;
  readonly #clock: Clock;
  readonly #times: PresenceTimes;
  readonly #record: Record;
  readonly #timers = new Map<NodeId, () => void>();
  readonly #goneSince = new Map<NodeId, number>();
  #closed = false;
  /** Nodes that were paused or crashed because their browser was lost. */
  readonly #stopped: Map<NodeId, 'pause' | 'crash'>;

  constructor(
    simulation: Simulation,
    clock: Clock,
    times: PresenceTimes,
    stopped: Map<NodeId, 'pause' | 'crash'>,
    record: Record,
  ) {
    this.#simulation = simulation;
    this.#clock = clock;
    this.#times = times;
    this.#stopped = stopped;
    this.#record = record;
  }

  /** How long a node's browser has been disconnected. */
  goneMs(node: NodeId): number {
    const since = this.#goneSince.get(node);
    return since === undefined ? 0 : Math.round(this.#clock.now() - since);
  }

  arrived(node: NodeId): void {
    this.#clearAbsence(node);
    if (this.#simulation.class.seats[node]?.is === 'away')
      this.#record({ kind: 'presence', node, is: 'here' }, null);
    this.#restore(node);
  }

  departed(node: NodeId, timeoutMs = 0): void {
    this.#clearAbsence(node);
    this.#goneSince.set(node, this.#clock.now());
    this.#wait(node, this.#times.awayAfterMs + timeoutMs, () => {
      if (!this.#hasStudent(node)) return;
      if (this.#simulation.class.seats[node]?.is === 'here') {
        this.#record({ kind: 'presence', node, is: 'away' }, null);
      }
      this.#wait(node, this.#times.lossAfterMs, () => this.#applyLossPolicy(node));
    });
  }

  /** Returns the seat to a bot, and undoes a pause or crash caused by the lost browser. */
  vacated(node: NodeId): void {
    this.#clearAbsence(node);
    this.#restore(node);
  }

  /** Tracks applied commands, since an instructor may also resume, restart or stop a node. */
  applied(command: Command, ref: string | null): void {
    noteStopped(this.#stopped, command, ref);
    // The browser may have reconnected while the pause or crash was being recorded.
    if ('node' in command && this.#stopped.has(command.node) && !this.#goneSince.has(command.node)) {
      this.#restore(command.node);
    }
  }

  close(): void {
    this.#closed = true;
    for (const cancel of this.#timers.values()) cancel();
    this.#timers.clear();
  }

  #wait(node: NodeId, ms: number, task: () => void): void {
    if (this.#closed) return;
    this.#timers.set(
      node,
      this.#clock.after(ms, () => {
        this.#timers.delete(node);
        task();
      }),
    );
  }

  #clearAbsence(node: NodeId): void {
    this.#timers.get(node)?.();
    this.#timers.delete(node);
    this.#goneSince.delete(node);
  }

  #applyLossPolicy(node: NodeId): void {
    const { up, paused } = this.#simulation.world.node(node);
    const policy = this.#simulation.class.onLoss;
    if (policy === 'keep' || !up || paused || !this.#hasStudent(node)) return;
    this.#stopped.set(node, policy);
    const ref = `${LOSS_PREFIX}${newSecret(16)}`;
    this.#record(policy === 'pause' ? { kind: 'pause', node } : { kind: 'crash', node, disk: 'kept' }, ref);
  }

  #restore(node: NodeId): void {
    const how = this.#stopped.get(node);
    this.#stopped.delete(node);
    const { up, paused } = this.#simulation.world.node(node);
    if (how === 'pause' && up && paused) this.#record({ kind: 'resume', node }, null);
    if (how === 'crash' && !up) this.#record({ kind: 'restart', node }, null);
  }

  #hasStudent(node: NodeId): boolean {
    return this.#simulation.class.seats[node]?.by === 'student';
  }
}

/** Updates, from a recorded command, which nodes are stopped because their browser was lost. */
export function noteStopped(
  stopped: Map<NodeId, 'pause' | 'crash'>,
  command: Command,
  ref: string | null,
): void {
  switch (command.kind) {
    case 'pause':
    case 'crash':
      if (ref?.startsWith(LOSS_PREFIX) === true) stopped.set(command.node, command.kind);
      else stopped.delete(command.node);
      return;
    case 'resume':
    case 'restart':
      stopped.delete(command.node);
      return;
    default:
  }
}
