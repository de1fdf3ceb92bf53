import type { Engine, Simulation, Plan, State } from './api.ts';
import { engine } from './engine.ts';
import { HeaderError, type Header } from './header.ts';
import { playedBy, RELEASED } from './released.ts';

type Named = Pick<Header, 'engine'>;

/** The engine that new classes run on. */
export const currentEngine: Engine = engine;

/** The engines that are here: the current one, and the released ones that were loaded for their recordings. */
const engines = new Map([[currentEngine.number, currentEngine]]);

/** The released engine that has to be loaded before a recording can be played; null when nothing has. */
export function missingEngine(header: Named): number | null {
  const number = playedBy(header.engine);
  return engines.has(number) || !RELEASED.includes(number) ? null : number;
}

/** Takes in a released engine that was loaded. */
export function addEngine(found: Engine): void {
  engines.set(found.number, withOurErrors(found));
}

/** The engine that plays a recording. Throws HeaderError when there is none, or it was not loaded. */
export function engineOf(header: Named): Engine {
  const found = engines.get(playedBy(header.engine));
  if (found !== undefined) return found;
  const known = [...new Set([...RELEASED, currentEngine.number])].join(', ');
  throw new HeaderError(
    `engine: this version has no engine ${header.engine}, only ${known}: update Quorum Call`,
  );
}

/** What a header stands for, in its own engine. Throws HeaderError. */
export function planOf(header: Header): Plan {
  return engineOf(header).plan(header);
}

/** A fold of nothing yet, or of what a checkpoint kept, in the header's own engine. Throws HeaderError. */
export function createSimulation(header: Header, state: State | null = null): Simulation {
  return engineOf(header).fold(header, state);
}

/** An engine from another file throws that file's HeaderError, which `instanceof` does not know. */
function withOurErrors(found: Engine): Engine {
  return {
    number: found.number,
    systems: found.systems,
    workloads: found.workloads,
    plan: (header) => translated(() => found.plan(header)),
    fold: (header, state) => translated(() => found.fold(header, state)),
    digest: (state) => found.digest(state),
    ...(found.digestInPieces === undefined ? {} : { digestInPieces: found.digestInPieces }),
    replace: (old, header) => translated(() => found.replace(old, header)),
    mirror: (choice, seat) => translated(() => found.mirror(choice, seat)),
  };
}

function translated<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof Error && error.name === 'HeaderError') throw new HeaderError(error.message);
    throw error;
  }
}
