import type { Command } from '#shared/engine/command.ts';
import type { NodeId } from '#shared/sim/operation.ts';

/** Prefixes the request ID of a pause or crash caused by a lost browser, so it can be undone even after a restart. */
export const LOSS_PREFIX = 'loss-';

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
