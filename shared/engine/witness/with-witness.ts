import { isRecord } from '#shared/base/delta.ts';
import type { OperationRecord, OperationRequest } from '#shared/sim/operation.ts';
import type { Engine, Simulation, State } from '../api.ts';
import type { Header } from '../header.ts';
import type { WitnessState } from './log.ts';
import { mayWatchLosses, needsWitness, witnessedStores } from './stores.ts';
import { isWitnessState } from './validate.ts';
import { Witness } from './witness.ts';
import { WitnessedSimulation, witnessOf, type WitnessedState } from './witnessed-simulation.ts';

/** Gives an engine's simulations a witness, if they can need one. */
export function withWitness(engine: Engine): Engine {
  const fold: Engine['fold'] = (header, state = null) =>
    watch(engine.fold(header, state), witnessIn(header, state));
  const replace: Engine['replace'] = (old, header) => {
    const replaced = engine.replace(old, header);
    if (!needsWitness(header)) return { ...replaced, fold: watch(replaced.fold, null) };
    const simulation = watch(replaced.fold, witnessAgain(fold(header), replaced.fold));
    witnessOf(simulation)?.noteOpenRequests();
    return { ...replaced, fold: simulation };
  };
  return { ...engine, fold, replace };
}

/** Null if a state's witness is malformed, or if `hasWitness` finds none. */
export function witnessIn(header: Header, state: State | null): WitnessState | null {
  const { witness }: Partial<WitnessedState> = state ?? {};
  return state !== null && hasWitness(header, state) && isWitnessState(witness) ? witness : null;
}

/**
 * Whether a state has a witness for the header's stores, valid or not. An old checkpoint may have none, or one
 * that did not watch versions.
 */
export function hasWitness(header: Header, state: State): boolean {
  const { witness }: { readonly seq: number; readonly witness?: unknown } = state;
  const needsVersions = witnessedStores(header).versioned.length > 0;
  return isRecord(witness) && 'versions' in witness === needsVersions;
}

function watch(simulation: Simulation, seen: WitnessState | null): Simulation {
  // A witness that had missed earlier writes would report them as lost.
  const hasMissedWrites = seen === null && simulation.world.operations.length > 0;
  const isWatched = needsWitness(simulation.header) ? !hasMissedWrites : mayWatchLosses(simulation.header);
  if (!isWatched) return simulation;
  const stores = witnessedStores(simulation.header);
  const nothingSeen = {
    log: [],
    heads: {},
    ...(stores.versioned.length > 0 && { versions: { log: [], holdings: {} } }),
  };
  return new WitnessedSimulation(simulation, new Witness(simulation, seen ?? nothingSeen));
}

/** An engine builds a replacement out of sight, by sending requests to a new cluster. This sends them to `twin`. */
function witnessAgain(twin: Simulation, replacement: Simulation): WitnessState | null {
  for (const operation of replacement.world.operations) {
    const command = { kind: 'operate', node: operation.node, operation: requestOf(operation) } as const;
    twin.apply({ seq: twin.seq + 1, at: operation.invoked, command, ref: null });
  }
  twin.advance(replacement.now);
  return witnessOf(twin)?.state ?? null;
}

function requestOf({ kind, key, value, expected, to, options }: OperationRecord): OperationRequest {
  return {
    kind,
    key,
    ...(value !== null && { value }),
    ...(expected !== undefined && { expected }),
    ...(to !== undefined && { to }),
    ...(options !== null && { options }),
  };
}
