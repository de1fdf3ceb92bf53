import type { Command } from './command.ts';
import type { Simulation } from './api.ts';

/** Options are system-specific, so drop them from an operation that this simulation would reject. */
export function withSupportedOptions(simulation: Pick<Simulation, 'refuse'>, command: Command): Command {
  if (command.kind !== 'operate' || command.operation.options === undefined) return command;
  if (simulation.refuse(command) === null) return command;
  const { options: _, ...operation } = command.operation;
  return { ...command, operation };
}
