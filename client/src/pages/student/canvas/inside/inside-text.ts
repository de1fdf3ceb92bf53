import { authorOf, parseKey, positionOf } from '#shared/boards/canvas/picture.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';
import type { LogEntry } from '../../node/message-log.ts';
import { t } from './messages.ts';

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

/** A message in terms of cells and painters. Null if it is about elections or upkeep. */
export function contentText({ topic, label }: Readonly<LogEntry>, painterText: PainterText): string | null {
  const parsed = parseKey(label.key ?? '');
  const place = parsed === null ? null : placeText(parsed.cell, parsed.size);
  const value = label.values.at(-1);
  if (place !== null && topic === 'data' && value !== undefined)
    return t('topic.stroke', { place, painter: painterText(authorOf(value)) });
  if (place !== null && (topic === 'ack' || topic === 'query')) return t(`topic.${topic}.cell`, { place });
  return t.lookUp(`topic.${topic}`);
}
