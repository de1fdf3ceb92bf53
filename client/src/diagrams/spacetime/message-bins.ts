import { MESSAGE_STYLES, type MessageStyle } from './message-style.ts';
import type { Message } from './chunk.ts';
import type { Rows } from './rows.ts';

/** Messages are counted by their purpose where they arrived, or as lost. */
type BinKind = MessageStyle | 'lost';
export const BIN_KINDS: readonly BinKind[] = ['lost', ...MESSAGE_STYLES];

/**
 * Counts of messages that are too dense to draw. Each is counted once, at its end time: at its receiver, or at its
 * sender if it was lost. There are `slots` consecutive slots of equal length, starting at `from`.
 */
export type MessageBins = {
  readonly from: number;
  readonly slotMs: number;
  readonly slots: number;
  /** By slot, line and kind. */
  readonly counts: Uint32Array;
  /** The total count, and that of the tallest bin. */
  readonly total: number;
  readonly most: number;
};

/** The messages of one line in one time slot. */
export type MessageBin = {
  readonly row: number;
  readonly from: number;
  readonly until: number;
  readonly counts: readonly { readonly kind: BinKind; readonly count: number }[];
  readonly total: number;
};

/** Counts the messages between two visible lines that ended after `from` and by the end of the last slot. */
export function binMessages(
  messages: readonly Message[],
  rows: Rows,
  from: number,
  slotMs: number,
  slots: number,
): MessageBins {
  const lines = rows.list.length;
  const counts = new Uint32Array(slots * lines * BIN_KINDS.length);
  const heights = new Uint32Array(slots * lines);
  const places = new Map(BIN_KINDS.map((kind, index) => [kind, index]));
  let total = 0;
  for (const message of messages) {
    const { delivery, style, at } = message;
    const [start, end] = [rows.of[message.from] ?? -1, rows.of[message.to] ?? -1];
    if (delivery === 'under way' || start === -1 || end === -1 || start === end) continue;
    const slot = Math.ceil((at - from) / slotMs) - 1;
    if (slot < 0 || slot >= slots) continue;
    const kind = places.get(delivery === 'delivered' ? style : 'lost') ?? 0;
    const place = slot * lines + (delivery === 'delivered' ? end : start);
    const index = place * BIN_KINDS.length + kind;
    counts[index] = (counts[index] ?? 0) + 1;
    heights[place] = (heights[place] ?? 0) + 1;
    total++;
  }
  return {
    from,
    slotMs,
    slots,
    counts,
    total,
    most: heights.reduce((most, height) => Math.max(most, height), 0),
  };
}

/** A line's bin at the given time, or null. */
export function binAt(
  { from, slotMs, slots, counts }: MessageBins,
  rows: Rows,
  row: number,
  at: number,
): MessageBin | null {
  const slot = Math.ceil((at - from) / slotMs) - 1;
  if (slot < 0 || slot >= slots || row < 0) return null;
  const start = (slot * rows.list.length + row) * BIN_KINDS.length;
  const found = BIN_KINDS.map((kind, index) => ({ kind, count: counts[start + index] ?? 0 })).filter(
    ({ count }) => count > 0,
  );
  const total = found.reduce((sum, { count }) => sum + count, 0);
  const begin = from + slot * slotMs;
  return total === 0 ? null : { row, from: begin, until: begin + slotMs, counts: found, total };
}
