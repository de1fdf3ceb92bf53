import { isFault } from '#shared/describe/fault-kinds.ts';
import type { Command, Promised } from '#shared/engine/command.ts';
import { paceText } from './format.ts';
import { faultText, linksName } from './faults.ts';
import { operationText } from './operations.ts';

/** A command in a few words: `Cut A ↔ B`. */
export function describeCommand(command: Command): string {
  if (isFault(command)) return faultText(command);
  switch (command.kind) {
    case 'operate':
      return `${command.node} requests: ${operationText(command.operation)}`;
    case 'decide':
      return `${command.node} chooses: ${command.option}`;
    case 'emit':
      return `Output of the program at ${command.node}`;
    case 'heal':
      if (command.between === null) return 'Healed all links';
      return `Healed ${linksName(command.between)}`;
    case 'undo':
      return `Fault ${command.fault} undone`;
    case 'restart':
      return `Restarted ${command.node}`;
    case 'resume':
      return `Resumed ${command.node}`;
    case 'timeout':
      return `Election timeout at ${command.node}`;
    case 'group':
      return `Group ${command.name}: ${command.nodes.join(' ')}`;
    case 'move':
      return `${command.node} moved to ${command.group}`;
    case 'seat':
      return command.by === 'bot'
        ? `A bot takes over ${command.node}`
        : `A student takes over ${command.node}`;
    case 'presence':
      return command.is === 'away'
        ? `Student at ${command.node} offline (real)`
        : `Student at ${command.node} back online`;
    case 'hold':
      return command.held ? 'Time paused' : 'Time resumed';
    case 'pace':
      return `Pace ${paceText(command.perMille)}`;
    case 'policy':
      return `When a browser disconnects: ${command.onLoss}`;
    case 'lock':
      return command.locked ? 'Class locked' : 'Class unlocked';
    case 'promise':
      return promiseText(command);
    case 'horizon':
      return 'Shown so far';
    case 'end':
      return 'The run ended';
  }
}

function promiseText({ availabilityPerMille, window }: Promised): string {
  const parts = [
    availabilityPerMille === null ? [] : [`${availabilityPerMille / 10} % of operations succeed`],
    window === null ? [] : [`no read is more than ${window} ms stale`],
  ].flat();
  return parts.length === 0 ? 'No targets set' : `Targets: ${parts.join(', ')}`;
}
