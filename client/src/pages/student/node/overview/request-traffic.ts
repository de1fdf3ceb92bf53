import { wordOf } from '#shared/describe/messages/label.ts';
import { t as describeText } from '#shared/describe/messages.ts';
import { valuesText } from '#shared/describe/values.ts';
import { isUpkeep, type LogEntry } from '../message-log.ts';
import type { OwnNodeView } from '../own-node-view.ts';
import { peersText } from '../panel/message-text.ts';
import { messageWord } from '../panel/message-word.ts';
import { beatOf, SHOWN_MS, trafficOf, type Traffic, type Transfer } from '../panel/traffic.ts';
import { t } from './messages.ts';

/** A request that takes longer is held up. Virtual milliseconds. */
const WAITING_MS = 1000;

/** A request that is held up comes first, then the latest message in each direction. */
export function requestTrafficOf(nodeView: OwnNodeView): Traffic {
  const { messages, operations, now } = nodeView;
  const latest = (direction: LogEntry['direction']): Transfer | null => {
    const entry = messages.find(
      (one) => one.direction === direction && !isUpkeep(one) && now - one.lastAt <= SHOWN_MS,
    );
    if (entry === undefined) return null;
    const { label } = entry;
    const word = wordOf(label);
    const values = label.values.length === 0 ? '' : valuesText(label.values);
    return {
      id: `${label.word} ${beatOf(entry.firstAt)}`,
      kind: label.role === 'ack' || label.role === 'refusal' ? 'reply' : 'data',
      literal: describeText('quoted', {
        text: [word && messageWord(word), values].filter(Boolean).join(' '),
      }),
      text: t(`transfer.${direction}`, { peers: peersText(entry, 1, nodeView.labels) }),
    };
  };
  const isWaiting = operations.some(
    ({ kind, invoked, returned }) => kind !== 'watch' && returned === null && now - invoked > WAITING_MS,
  );
  const waiting = { id: 'waiting', kind: 'waiting', text: t('transfer.waiting') } as const;
  return trafficOf(nodeView, {
    outgoing: isWaiting ? waiting : latest('sent'),
    incoming: latest('received'),
  });
}
