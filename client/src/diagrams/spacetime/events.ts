import { endOf, type Bar } from './bars.ts';
import { PLACES_PER_MS, type Chunk, type Message } from './chunk.ts';
import type { DiagramItem } from './emphasis.ts';
import type { View } from './view.ts';

/** An instant at one node, or in the whole cluster if the node is null. */
export type DiagramEvent = {
  readonly at: number;
  readonly place: number;
  readonly node: number | null;
  readonly item: DiagramItem;
  /** True for the second of an item's two events: a message's arrival or an operation's end. */
  readonly isEnd: boolean;
};

/** The events that a view shows, in chronological order. */
export function eventsOf(
  chunks: readonly Chunk[],
  bars: readonly Bar[],
  view: View,
  isShown: (node: number) => boolean,
): DiagramEvent[] {
  const messages = [...chunks.flatMap((chunk) => chunk.messages), ...(chunks.at(-1)?.underWay ?? [])];
  const found = [
    ...messages.flatMap(ofMessage),
    ...chunks.flatMap((chunk) => chunk.signs).map(ofSign),
    ...bars.flatMap(ofBar),
  ];
  return found
    .filter(({ at, node }) => at >= view.from && at <= view.until && (node === null || isShown(node)))
    .sort((a, b) => a.place - b.place);
}

/** An item's start time, in virtual milliseconds. */
export function startOf(item: DiagramItem): number {
  if (item.kind === 'operation') return item.operation.invoked;
  return item.kind === 'message' ? item.sentAt : item.at;
}

function ofMessage(item: Message): DiagramEvent[] {
  const { from, to, sentAt, at, sentPlace, endPlace, delivery } = item;
  const sent = { at: sentAt, place: sentPlace, node: from, item, isEnd: false };
  if (delivery !== 'delivered') return [sent];
  return [sent, { at, place: endPlace, node: to, item, isEnd: true }];
}

function ofSign(item: Chunk['signs'][number]): DiagramEvent {
  return { at: item.at, place: item.place, node: item.node, item, isEnd: false };
}

/** An operation is asked before anything else happens in its millisecond, and answered after. */
function ofBar(item: Bar): DiagramEvent[] {
  const { invoked } = item.operation;
  const asked = { at: invoked, place: invoked * PLACES_PER_MS, node: item.node, item, isEnd: false };
  const at = endOf(item.operation);
  return [asked, { at, place: (at + 1) * PLACES_PER_MS - 1, node: item.node, item, isEnd: true }];
}
