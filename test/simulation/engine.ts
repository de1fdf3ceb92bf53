import type { Simulation, Mirror } from '#shared/engine/api.ts';
import { currentEngine, createSimulation } from '#shared/engine/engines.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import { unpackSimulation } from '#shared/wire/whole.ts';

/** A student's own node, as a page makes it from the seat that it is sent. */
export function nodeOf(seat: ServerPayload<'seat'>): Mirror {
  return currentEngine.mirror(seat, seat.mirror);
}

/** The whole class, as a console or a wall makes it from the recording that it is sent. */
export function classOf({ header, state, entries, now }: ServerPayload<'recording'>): Simulation {
  const simulation = state === null ? createSimulation(header) : unpackSimulation(header, state);
  for (const entry of entries) simulation.apply(entry);
  simulation.advance(now);
  return simulation;
}
