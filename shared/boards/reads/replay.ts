import { applyIfValid, type TimedCommand } from '../canvas/replay-strokes.ts';
import type { Simulation } from '../../engine/api.ts';
import type { Command } from '../../engine/command.ts';
import { createSimulation } from '../../engine/engines.ts';
import type { Header } from '../../engine/header.ts';
import { linkCommandsOf } from '../../round/network.ts';
import type { OperationRecord } from '../../sim/operation.ts';
import { isBid, PRICE_KEY } from './auction.ts';
import { judgeOf, outcomeOf, type Outcome } from './results.ts';

/** Long enough for any read to time out. A longer silence is left out of a replay. Virtual milliseconds. */
export const READ_TIMEOUT_MS = 11_000;
const ELECTION_MAX_MS = 60_000;

export type ReadsReplay = {
  readonly header: Header;
  readonly distances: readonly Command[];
  readonly steps: readonly TimedCommand[];
};

/** These reads and the bids around them, at the same distances but without faults. */
export function replayOf({ header, world }: Simulation, reads: ReadonlySet<OperationRecord>): ReadsReplay {
  let nextReadAt = Infinity;
  const requests = world.operations.toReversed().filter((operation) => {
    if (reads.has(operation)) nextReadAt = operation.invoked;
    return reads.has(operation) || (isBid(operation) && nextReadAt - operation.invoked < READ_TIMEOUT_MS);
  });
  let [at, previous] = [0, requests.at(-1)?.invoked ?? 0];
  const steps = requests.toReversed().map(({ node, kind, value, options, invoked }): TimedCommand => {
    at += Math.min(READ_TIMEOUT_MS, invoked - previous);
    previous = invoked;
    // Earlier bids are left out, so these cannot be conditional.
    const request = kind === 'read' ? { kind, options: options ?? {} } : ({ kind: 'write', value } as const);
    return { at, command: { kind: 'operate', node, operation: { ...request, key: PRICE_KEY } } };
  });
  const distances = linkCommandsOf(world);
  return { header: { ...header, groups: world.groups as Header['groups'] }, distances, steps };
}

/** The outcome of each read, in the order of the steps. */
export function replayReads({ header, distances, steps }: ReadsReplay): Outcome[] {
  const simulation = createSimulation(header);
  const { world } = simulation;
  for (const command of distances) applyIfValid(simulation, command);
  while (world.leader === null && simulation.now < ELECTION_MAX_MS) simulation.advance(simulation.now + 1000);
  const start = simulation.now + 2000;
  for (const { at, command } of steps) {
    simulation.advance(start + at);
    applyIfValid(simulation, command);
  }
  const end = simulation.now + READ_TIMEOUT_MS;
  while (simulation.now < end && world.operations.some(({ returned }) => returned === null))
    simulation.advance(simulation.now + 1000);
  const judge = judgeOf(world.operations, simulation.now);
  return world.operations.filter(({ kind }) => kind === 'read').map((read) => outcomeOf(judge(read)));
}
