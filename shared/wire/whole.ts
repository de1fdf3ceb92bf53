import { difference, patch, type Delta } from '../base/delta.ts';
import type { Simulation, State } from '../engine/api.ts';
import { createSimulation } from '../engine/engines.ts';
import type { Header } from '../engine/header.ts';

/**
 * A whole class on the wire, for consoles and walls. Of a thousand nodes each knows a thousand, and nearly all of
 * that is as it was at the beginning, which the header alone determines: sent is the difference from there.
 */
export function packSimulation({ header, state }: Simulation): Delta {
  return difference(createSimulation(header).state, state);
}

/** The fold that was packed. Throws HeaderError, and RangeError when it was made from another header. */
export function unpackSimulation(header: Header, packed: Delta): Simulation {
  return createSimulation(header, patch(createSimulation(header).state, packed) as State);
}
