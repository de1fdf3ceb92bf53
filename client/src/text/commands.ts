import { isFault } from '#shared/describe/fault-kinds.ts';
import type { Command, Promised } from '#shared/engine/command.ts';
import { formatList } from '#shared/text/lists.ts';
import { t } from './commands/messages.ts';
import { paceText } from './format.ts';
import { faultText, linksName } from './faults.ts';
import { operationText } from './operations.ts';

/** A command in a few words: `Cut A ↔ B`. */
export function describeCommand(command: Command): string {
  if (isFault(command)) return faultText(command);
  switch (command.kind) {
    case 'operate':
      return t('operate', { node: command.node, request: operationText(command.operation) });
    case 'decide':
      return t('decide', command);
    case 'emit':
      return t('emit', command);
    case 'heal':
      if (command.between === null) return t('healedAll');
      return t('healed', { links: linksName(command.between) });
    case 'undo':
      return t('undo', command);
    case 'restart':
      return t('restart', command);
    case 'resume':
      return t('resume', command);
    case 'timeout':
      return t('timeout', command);
    case 'group':
      return t('group', { name: command.name, nodes: command.nodes.join(' ') });
    case 'move':
      return t('move', command);
    case 'seat':
      return t('seat', command);
    case 'presence':
      return t(command.is === 'away' ? 'offline' : 'online', command);
    case 'hold':
      return t(command.held ? 'timePaused' : 'timeResumed');
    case 'pace':
      return t('pace', { pace: paceText(command.perMille) });
    case 'policy':
      return t('policy', command);
    case 'lock':
      return t(command.locked ? 'locked' : 'unlocked');
    case 'promise':
      return promiseText(command);
    case 'horizon':
      return t('horizon');
    case 'end':
      return t('end');
  }
}

function promiseText({ availabilityPerMille, window }: Promised): string {
  const parts = [
    availabilityPerMille === null ? [] : [t('availabilityTarget', { percent: availabilityPerMille / 10 })],
    window === null ? [] : [t('stalenessTarget', { ms: window })],
  ].flat();
  return parts.length === 0 ? t('noTargets') : t('targets', { targets: formatList(parts, 'commas') });
}
