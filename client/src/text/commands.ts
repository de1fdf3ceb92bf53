import type { Command, Promised } from '#shared/engine/command.ts';
import { paceText } from './format.ts';
import { howText, linksName, shapeText, withDrift } from './faults.ts';
import { operationText } from './operations.ts';

/** A command in a few words: `Cut A ↔ B`. */
export function describeCommand(command: Command): string {
  switch (command.kind) {
    case 'operate':
      return `${command.node} requests: ${operationText(command.operation)}`;
    case 'decide':
      return `${command.node} chooses: ${command.option}`;
    case 'emit':
      return `Output of the program at ${command.node}`;
    case 'cut':
      return `Cut ${linksName(command)}${howText(command)}`;
    case 'shape':
      return `Cut into ${shapeText(command.shape).name}${howText(command)}`;
    case 'sever':
      return `Cut ${command.pairs.map((pair) => pair.join(' → ')).join(', ')}${howText(command)}`;
    case 'heal':
      if (command.between === null) return 'Healed all links';
      return `Healed ${linksName(command.between)}`;
    case 'undo':
      return `Fault ${command.fault} undone`;
    case 'isolate':
      return `Isolated ${command.node}`;
    case 'link':
      return `Links changed: ${linksName(command)}`;
    case 'crash':
      return `Crashed ${command.node}${partText(command)}${command.disk === 'lost' ? ', disk lost' : ''}`;
    case 'restart':
      return `Restarted ${command.node}`;
    case 'pause':
      return `Paused ${command.node}${partText(command)}`;
    case 'resume':
      return `Resumed ${command.node}`;
    case 'skew':
      return withDrift(`Clock of ${command.node} is off by ${command.offset} ms`, command.drift);
    case 'jump':
      return `Clock of ${command.node} jumped by ${command.by} ms`;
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
      return command.locked ? 'Classroom locked' : 'Classroom unlocked';
    case 'promise':
      return promiseText(command);
    case 'horizon':
      return 'Shown so far';
    case 'end':
      return 'The run ended';
  }
}

function partText({ only }: { readonly only?: 'server' | undefined }): string {
  return only === 'server' ? ', server process only' : '';
}

function promiseText({ availabilityPerMille, window }: Promised): string {
  const parts = [
    availabilityPerMille === null ? [] : [`${availabilityPerMille / 10} % of operations succeed`],
    window === null ? [] : [`no read is more than ${window} ms stale`],
  ].flat();
  return parts.length === 0 ? 'No targets set' : `Targets: ${parts.join(', ')}`;
}
