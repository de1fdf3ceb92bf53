import type { MessageLabel } from '../../../../../../shared/describe/messages/label.ts';
import { valuesText } from '../../../../../../shared/describe/values.ts';
import { formatList } from '../../../../text/lists.ts';
import type { LogEntry } from '../message-log.ts';
import { t } from './messages.ts';

/** Names the nodes that a message went to or came from, or counts them if there are more than `namesMax`. */
export function peersText({ peers }: Readonly<LogEntry>, namesMax: number): string {
  return peers.size > namesMax
    ? t('messages.nodes', { count: peers.size })
    : formatList([...peers].sort((a, b) => a.length - b.length || a.localeCompare(b)));
}

/** A message in its protocol's own words, such as `write colour: blue`. */
export function literalText({ word, key, values }: MessageLabel): string {
  return `${word}${key === null ? '' : ` ${key}`}${values.length === 0 ? '' : `: ${valuesText(values)}`}`;
}
