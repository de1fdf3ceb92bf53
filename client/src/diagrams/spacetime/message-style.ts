import { unreachable } from '#shared/base/assert.ts';
import type { MessageBody } from '#shared/sim/node.ts';

/**
 * How a message is drawn, by what it is for. Few kinds, so that the last row can tell them apart:
 * chatter that keeps things alive, votes, data on its way, answers, what a client asks, a dead connection.
 */
export type MessageStyle = 'beat' | 'vote' | 'data' | 'answer' | 'client' | 'reset';
export const MESSAGE_STYLES: readonly MessageStyle[] = ['beat', 'vote', 'data', 'answer', 'client', 'reset'];

const BEATS = new Set(['heartbeat', 'heartbeat-reply', 'ping', 'pong', 'tree', 'leaves']);
const ANSWERS = new Set(['got', 'taken', 'outcome']);

export function styleOf(body: MessageBody): MessageStyle {
  switch (body.kind) {
    case 'message':
      return styleOfMessage('kind' in body.message ? String(body.message.kind) : '');
    case 'request':
    case 'reply':
      return 'client';
    case 'disconnected':
    case 'closed':
      return 'reset';
    default:
      return unreachable(body);
  }
}

/** By the tag that every protocol gives its messages; one that nobody has met here is data, or an answer. */
function styleOfMessage(kind: string): MessageStyle {
  if (BEATS.has(kind)) return 'beat';
  if (kind.includes('vote')) return 'vote';
  if (ANSWERS.has(kind) || /-(reply|ok|reject|ack)$/.test(kind)) return 'answer';
  return 'data';
}
