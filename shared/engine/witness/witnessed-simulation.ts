import type { ClassState, Plan, Simulation, State, World, WriteSnapshot } from '../api.ts';
import type { Command, Entry } from '../command.ts';
import type { Header } from '../header.ts';
import { markOf, witnessAt, type WitnessState } from './log.ts';
import type { Witness } from './witness.ts';

/** Engines ignore the member `witness`, and their digests leave it out. */
export type WitnessedState = State & { readonly witness?: WitnessState };

/** Null if the simulation can never need a witness, or if it began from a state that lacked the one it needs. */
export function witnessOf(simulation: Simulation & { readonly witness?: Witness | null }): Witness | null {
  return simulation.witness ?? null;
}

/** A simulation whose state includes what its witness has seen, so that forks, checkpoints and late screens get it. */
export class WitnessedSimulation implements Simulation {
  readonly header: Header;
  readonly plan: Plan;
  readonly world: World;
  readonly witness: Witness;
  readonly #simulation: Simulation;

  constructor(simulation: Simulation, witness: Witness) {
    this.header = simulation.header;
    this.plan = simulation.plan;
    this.world = simulation.world;
    this.witness = witness;
    this.#simulation = simulation;
  }

  get seq(): number {
    return this.#simulation.seq;
  }

  get now(): number {
    return this.#simulation.now;
  }

  get class(): ClassState {
    return this.#simulation.class;
  }

  get writeSnapshots(): readonly WriteSnapshot[] {
    return this.#simulation.writeSnapshots ?? [];
  }

  get state(): WitnessedState {
    return this.#withWitness(this.#simulation.state, this.witness.state);
  }

  save(): WitnessedState {
    const { state } = this.witness;
    return this.#withWitness(this.#simulation.save(), witnessAt(markOf(state), state));
  }

  advance(until: number): void {
    this.#simulation.advance(until);
  }

  refuse(command: Command): string | null {
    return this.#simulation.refuse(command);
  }

  apply(entry: Entry): void {
    this.#simulation.advance(entry.at);
    this.witness.beforeCommand(entry.command);
    this.#simulation.apply(entry);
    this.witness.afterCommand(entry.command);
  }

  digest(): string {
    return this.#simulation.digest();
  }

  /** Checkpoints are differences from the initial state, so that state must stay as releases without a witness know it. */
  #withWitness(state: State, witness: WitnessState): WitnessedState {
    const isInitial = this.seq === 0 && this.now === 0;
    return isInitial || this.witness.isIdle ? state : { ...state, witness };
  }
}
