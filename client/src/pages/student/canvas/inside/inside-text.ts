import { parseKey, positionOf, type authorOf } from '../../../../../../shared/canvas/picture.ts';
import { formatList } from '../../../../text/lists.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';
import type { LogEntry } from '../node/message-log.ts';
import { t } from './messages.ts';

const NAMED_PEERS_MAX = 3;

/** Names the author of a stroke. */
export type PainterText = (author: ReturnType<typeof authorOf>) => string;

export function placeText(cell: number, size: number): string {
  const { row, column } = positionOf(cell, size);
  return t('place', { row: row + 1, column: column + 1 });
}

/** A stroke carries no name: only its group and an ID, which for a bot is its node. */
export function painterTextFor({ nodes }: OwnNodeView, ownId: string): PainterText {
  return ({ group, painter }) => {
    if (painter === ownId) return t('painter.you');
    if (nodes.includes(painter)) return t('painter.bot', { node: painter });
    return group === '' ? t('painter.ungrouped') : t('painter.student', { group });
  };
}

/** To whom a message went, or from whom it came. */
export function routeText({ direction, peers }: Readonly<LogEntry>): string {
  const named =
    peers.size > NAMED_PEERS_MAX ? t('messages.nodes', { count: peers.size }) : formatList([...peers]);
  return t(`messages.${direction}`, { peers: named });
}

export function contentText({ topic, key, author }: Readonly<LogEntry>, painterText: PainterText): string {
  const parsed = parseKey(key ?? '');
  const place = parsed === null ? null : placeText(parsed.cell, parsed.size);
  if (topic === 'stroke')
    return place === null || author === null
      ? t('topic.other')
      : t('topic.stroke', { place, painter: painterText(author) });
  if (place !== null && (topic === 'ack' || topic === 'query')) return t(`topic.${topic}.cell`, { place });
  return t(`topic.${topic}`);
}
