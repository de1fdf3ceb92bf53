import { isFaultIn } from '../../describe/fault-kinds.ts';
import type { Simulation } from '../../engine/api.ts';
import type { Command } from '../../engine/command.ts';
import type { NodeId } from '../../sim/operation.ts';

/* A control is a round replayed without some of its faults. Slow and lossy links stay in every control. */

export type Control = 'no-cuts' | 'no-faults';

/** What a board found in each control of a round. It has only those that differ from the round. */
export type Controls<T> = Partial<Record<Control, T>>;

/** To what a harm is due. `neither`: it would have happened anyway. */
export type Cause = 'cuts' | 'crashes' | 'neither';

export function isCut(command: Command): boolean {
  return isFaultIn(command, 'cut');
}

export function isCrash(command: Command): boolean {
  return isFaultIn(command, 'stop');
}

/** The controls that a round with these faults needs. */
export function controlsFor(faults: { readonly hasCuts: boolean; readonly hasCrashes: boolean }): Control[] {
  return [
    ...(faults.hasCuts ? ['no-cuts' as const] : []),
    ...(faults.hasCrashes ? ['no-faults' as const] : []),
  ];
}

/** Harm is due to the cuts if it is absent without them, and to crashes if it disappears only when those go too. */
export function causeOf<T>(controls: Controls<T>, hasHarm: (found: T) => boolean): Cause {
  const isAbsentIn = (found: T | undefined): boolean => found !== undefined && !hasHarm(found);
  if (isAbsentIn(controls['no-cuts'])) return 'cuts';
  return isAbsentIn(controls['no-faults']) ? 'crashes' : 'neither';
}

/** What a control applies instead of a command; null for nothing. `node`: any node of the cluster. */
export function commandIn(control: Control, command: Command, node: NodeId): Command | null {
  // A fault that changes nothing takes the cut's ID, so that a later `undo` still names the right fault.
  if (isCut(command)) return { kind: 'link', from: { nodes: [node] }, to: { nodes: [node] }, oneWay: true };
  return control === 'no-faults' && isCrash(command) ? null : command;
}

/** The commands that end the faults which are in force, as far as this control leaves them out. */
export function repairsFor(control: Control, { world }: Simulation): Command[] {
  // Also a cut that blocks no link now, because a node may yet be moved across it.
  const hasCut = world.faults.some((fault) => isFaultIn(fault, 'cut'));
  const heal: Command[] = hasCut ? [{ kind: 'heal', between: null }] : [];
  const restarts = world.nodes.flatMap((node): Command[] => {
    const { up, paused } = world.node(node);
    return up && !paused ? [] : [{ kind: up ? 'resume' : 'restart', node }];
  });
  return control === 'no-faults' ? [...heal, ...restarts] : heal;
}
