import { faultRuleOf, isFaultIn, type FaultCommand } from '#shared/describe/fault-kinds.ts';
import { unreachable } from '#shared/base/assert.ts';
import { equal } from '#shared/base/json.ts';
import type { Entry } from '#shared/engine/command.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Fault, Links, Quality } from '#shared/sim/faults.ts';
import type { InstructorCommand } from '#shared/wire/watch.ts';

/** A fault in force, as a command that would cause it. `isPartlyHealed`: some of a cut's links work again. */
type FaultInForce = FaultCommand & { readonly isPartlyHealed?: boolean };

/** A fault that is in effect, and the command that undoes it. */
export type ActiveFault = {
  /** Names the fault as long as it stands. */
  readonly key: string;
  readonly what: FaultInForce;
  /** The entry that made it; null when that lies before what this browser was told. */
  readonly made: Entry | null;
  readonly undo: InstructorCommand;
};

/**
 * The active faults, oldest first. The simulation does not know who caused a fault, so that is looked up in the
 * recording's entries, once per fault.
 */
export class FaultList {
  #made = new Map<string, Entry | null>();

  /** The simulation's active faults. `entries`: as much of the recording as this browser has. */
  read(simulation: Simulation, entries: readonly Entry[]): ActiveFault[] {
    const found = [...networkFaults(simulation), ...nodeFaults(simulation)];
    const made = new Map<string, Entry | null>();
    // The same may have been done twice: the latest fault has the latest entry, and no entry made two.
    const taken = new Set<Entry>();
    for (const { key, what } of found.toReversed()) {
      const known = this.#made.get(key);
      const maker = known === undefined ? lastMaker(what, entries, simulation.seq, taken) : known;
      made.set(key, maker);
      if (maker !== null) taken.add(maker);
    }
    this.#made = made;
    return found
      .map((fault) => ({ ...fault, made: made.get(fault.key) ?? null }))
      .sort((a, b) => (a.made?.seq ?? 0) - (b.made?.seq ?? 0));
  }
}

type Found = Omit<ActiveFault, 'made'>;

function networkFaults(simulation: Simulation): Found[] {
  return simulation.world.faults
    .filter((fault) => !isUsual(fault, simulation.header.network))
    .map((fault) => ({
      key: `network ${fault.id}`,
      what: describeNetworkFault(fault),
      undo: { kind: 'undo', fault: fault.id },
    }));
}

/** Links that were given back the quality that all have are no fault, though the run keeps a note of it. */
function isUsual(fault: Fault, network: Pick<Quality, 'delay' | 'jitter'>): boolean {
  if (fault.kind !== 'link') return false;
  const usual: Quality = { ...network, loss: 0, duplication: 0 };
  const { delay, jitter, loss, duplication } = { ...usual, ...fault.quality };
  return equal({ delay, jitter, loss, duplication }, usual);
}

/** A fault of the network as data that there are words for. */
export function describeNetworkFault(fault: Fault): FaultInForce {
  if (fault.kind === 'link') return { kind: 'link', ...fault.links, ...fault.quality };
  const { traffic, flap, healed } = fault;
  const how = { isPartlyHealed: healed.length > 0, ...(traffic && { traffic }), ...(flap && { flap }) };
  switch (fault.kind) {
    case 'cut':
      return { kind: 'cut', ...fault.links, ...how };
    case 'isolate':
      return { kind: 'isolate', node: fault.node, ...how };
    case 'shape':
      return { kind: 'shape', shape: fault.shape, ...how };
    case 'sever':
      return { kind: 'sever', pairs: fault.pairs.map(([from, to]) => [from, to]), ...how };
    default:
      return unreachable(fault);
  }
}

function nodeFaults({ header, world }: Simulation): Found[] {
  return header.nodes.flatMap((node) => {
    const { up, paused, clockOffset: offset, drift } = world.node(node);
    if (!up) return nodeFault(`crash ${node}`, { kind: 'crash', node, disk: 'kept' });
    const skew = { kind: 'skew', node, offset, ...(drift && { drift: drift.perMillion }) } as const;
    const isSkewed = offset !== 0 || drift !== undefined;
    return [
      ...(paused ? nodeFault(`pause ${node}`, { kind: 'pause', node }) : []),
      ...(isSkewed ? nodeFault(`skew ${node} ${offset} ${drift?.perMillion ?? 0}`, skew) : []),
    ];
  });
}

function nodeFault(key: string, what: FaultCommand): Found[] {
  const { repair } = faultRuleOf(what);
  return repair === 'undo' ? [] : [{ key, what, undo: repair(what) }];
}

/** The latest entry that can have made this fault; null when it is not among these. */
function lastMaker(
  what: FaultInForce,
  entries: readonly Entry[],
  seq: number,
  taken: ReadonlySet<Entry>,
): Entry | null {
  for (let i = entries.length - 1; i >= 0; i--) {
    const entry = entries[i];
    if (entry === undefined || entry.seq > seq || taken.has(entry)) continue;
    if (makes(entry, what)) return entry;
  }
  return null;
}

function makes({ command }: Entry, what: FaultInForce): boolean {
  switch (command.kind) {
    case 'cut':
      return what.kind === 'cut' && equal(linksOf(command), linksOf(what));
    case 'isolate':
      // `leader` meant whichever node led at the time, which only the simulation at that time knew.
      return what.kind === 'isolate' && (command.node === what.node || command.node === 'leader');
    case 'shape':
      return what.kind === 'shape' && command.shape === what.shape;
    case 'sever':
      return what.kind === 'sever' && equal(command.pairs, what.pairs);
    case 'link':
      return what.kind === 'link' && equal(linksOf(command), linksOf(what));
    case 'crash':
    case 'pause':
      return command.kind === what.kind && command.node === what.node;
    case 'skew':
      return what.kind === 'skew' && command.node === what.node && command.offset === what.offset;
    case 'jump':
      return what.kind === 'skew' && command.node === what.node;
    default:
      return false;
  }
}

function linksOf({ from, to, oneWay }: Links): Links {
  return { from, to, oneWay };
}

/** Whether it keeps messages from getting through: healing ends it. */
export function isCut({ what }: ActiveFault): boolean {
  return isFaultIn(what, 'cut');
}

/** The command that makes a cut again after it was healed; null where this browser does not know how it was made. */
export function again({ what, made }: ActiveFault): InstructorCommand | null {
  // Whoever led then may lead no more.
  if (what.kind === 'isolate') return { kind: 'isolate', node: what.node };
  const command = made?.command;
  return command !== undefined && isFaultIn(command, 'cut') ? command : null;
}

/** The commands that take back all these faults, in one go. Healing brings up all links at once. */
export function undoAll(faults: readonly ActiveFault[]): InstructorCommand[] {
  const rest = faults.filter((fault) => !isCut(fault)).map((fault) => fault.undo);
  return faults.some(isCut) ? [{ kind: 'heal', between: null }, ...rest] : rest;
}
