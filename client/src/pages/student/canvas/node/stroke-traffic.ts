import { authorOf, parseKey } from '#shared/boards/canvas/picture.ts';
import type { LogEntry } from '../../node/message-log.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';
import { beatOf, QUIET, SHOWN_MS, trafficOf, type Traffic, type Transfer } from '../../node/panel/traffic.ts';
import { t } from './messages.ts';
import type { ToldStroke } from './own-strokes.ts';

/** A student and their strokes. */
type Painter = { readonly strokes: readonly ToldStroke[]; readonly painter: string; readonly group: string };

/** The student's own stroke comes first, then those of others, then the role's upkeep. */
export function strokeTrafficOf(nodeView: OwnNodeView, painter: Painter): Traffic {
  return trafficOf(nodeView, [ownTraffic(nodeView, painter), othersTraffic(nodeView, painter)]);
}

/** Null unless the message carries one stroke. */
export function strokeAuthorOf({ topic, label }: Readonly<LogEntry>): ReturnType<typeof authorOf> | null {
  const value = label.values.at(-1);
  return topic === 'data' && value !== undefined && parseKey(label.key ?? '') !== null
    ? authorOf(value)
    : null;
}

function ownTraffic({ work: { role }, now }: OwnNodeView, { strokes, group }: Painter): Traffic {
  const waiting = {
    ...QUIET,
    outgoing: { id: 'waiting', kind: 'waiting', text: t('transfer.own-waiting'), group },
  } as const;
  if (strokes.some(({ answer, waitedMs }) => answer === 'waiting' && waitedMs > 0)) return waiting;
  const latest = strokes.at(-1);
  if (latest === undefined || now - (latest.answeredAt ?? now) > SHOWN_MS) return QUIET;
  const { cell, answer } = latest;
  const id = `own ${cell}`;
  const outgoing = {
    id,
    kind: 'data',
    text: t(role === 'alone' ? 'transfer.own-copy' : 'transfer.own-stroke'),
    group,
  } as const;
  // The answer came from this very node, and only a stroke that it has accepted is copied to the others.
  if (role === 'alone') return answer === 'yours' ? { outgoing, incoming: null } : QUIET;
  if (answer === 'failed' || answer === 'unknown') return QUIET;
  if (answer === 'waiting') return role === 'leaderless' ? waiting : { outgoing, incoming: null };
  const incoming = {
    id,
    kind: answer === 'yours' ? 'confirmation' : 'reply',
    text: t(`transfer.${answer}`),
  } as const;
  // A leader gives the answer itself.
  return { outgoing, incoming: role === 'leader' ? null : incoming };
}

function othersTraffic({ work, messages, now }: OwnNodeView, { painter }: Painter): Traffic {
  const carry = (direction: LogEntry['direction']): Transfer | null => {
    const strokes = messages.filter(
      (entry) =>
        entry.direction === direction &&
        now - entry.firstAt <= SHOWN_MS &&
        (entry.topic === 'writes' || (strokeAuthorOf(entry)?.painter ?? painter) !== painter),
    );
    const beat = beatOf(strokes[0]?.firstAt ?? 0);
    const entry = strokes.findLast(({ firstAt }) => beatOf(firstAt) === beat);
    if (entry === undefined) return null;
    const [node = ''] = entry.peers;
    const author = strokeAuthorOf(entry);
    const text =
      direction === 'sent'
        ? t('transfer.stroke-out')
        : t(author === null ? 'transfer.strokes-in' : 'transfer.stroke-in', { node });
    return { id: `stroke ${beat}`, kind: 'data', text, ...(author && { group: author.group }) };
  };
  return { outgoing: work.role === 'leader' ? carry('sent') : null, incoming: carry('received') };
}
