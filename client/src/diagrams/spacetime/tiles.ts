import type { Arrow } from './arrows.ts';
import { arrowOf, isBetweenLines } from './arrows.ts';
import type { Chunk, Message } from './chunk.ts';
import { binMessages, type MessageBins } from './message-bins.ts';
import type { Rows } from './rows.ts';
import { mergeSpans } from './spans.ts';
import type { View } from './view.ts';
import { Barriers } from './barriers.ts';

/**
 * A section of the drawing. Tiles have equal durations and fixed boundaries, so each is laid out and painted once
 * however the window moves. Messages are drawn as arrows. If there are too many, heartbeats are counted in bins; if
 * there are still too many, all messages are.
 */
export type Tile = {
  readonly view: View;
  /** With places in pixels from the tile's left edge. */
  readonly arrows: readonly Arrow[];
  readonly bins: MessageBins | null;
  /** The messages that are drawn as arrows: every one, all but heartbeats, or none. */
  readonly detail: 'all' | 'lively' | 'none';
  /** The chunks it was made of, and the messages that were under way then, as they were. */
  readonly chunks: readonly Chunk[];
  readonly open: readonly { readonly message: Message; readonly at: number; readonly waits: boolean }[];
};

export const TILE_WIDTH = 160;
/** More arrows than this in one tile nobody can tell apart. */
export const ARROWS_MAX = 140;
/** The width of a bin, in pixels. */
const SLOT_WIDTH = 4;
/** Heads and crosses reach so far over the end of an arrow. Pixels. */
const MARGIN = 14;
/** Tiles kept beside those in view. */
const CACHED_MAX = 60;

/** Tiles of one zoom. */
type Shelf = { readonly msPerPixel: number; readonly tiles: Map<number, Tile>; scale: number };

/** One shelf for each arrangement of lines: another zoom begins a new one. */
const shelves = new WeakMap<Rows, Shelf>();

/** The tiles of a window, and the message count of a full-height bin: a power of two that all tiles share. */
export function tilesOf(
  chunks: readonly Chunk[],
  rows: Rows,
  view: View,
  width: number,
  end: number,
  delay: number,
): { readonly tiles: readonly Tile[]; readonly scale: number } {
  const msPerPixel = (view.until - view.from) / width;
  const shelf = shelfFor(rows, msPerPixel);
  const length = TILE_WIDTH * msPerPixel;
  const tiles: Tile[] = [];
  for (let index = Math.floor(view.from / length); index * length < view.until; index++) {
    const tileView = { from: index * length, until: (index + 1) * length };
    const own = chunks.filter((chunk) => chunk.until >= tileView.from && chunk.from <= tileView.until);
    const known = shelf.tiles.get(index);
    const tile =
      known !== undefined && isGood(known, own)
        ? known
        : cut(own, rows, tileView, delay, tileView.until > end ? tiles.at(-1) : undefined);
    // The tile used last stands last, so that the oldest are let go first.
    shelf.tiles.delete(index);
    shelf.tiles.set(index, tile);
    shelf.scale = Math.max(shelf.scale, 2 ** Math.ceil(Math.log2(Math.max(1, tile.bins?.most ?? 0))));
    tiles.push(tile);
  }
  for (const index of shelf.tiles.keys()) {
    if (shelf.tiles.size <= CACHED_MAX + tiles.length) break;
    shelf.tiles.delete(index);
  }
  return { tiles, scale: shelf.scale };
}

function shelfFor(rows: Rows, msPerPixel: number): Shelf {
  const known = shelves.get(rows);
  // A window that only moves keeps its zoom but for the last digits.
  if (known !== undefined && Math.abs(known.msPerPixel / msPerPixel - 1) < 1e-9) return known;
  const shelf = { msPerPixel, tiles: new Map<number, Tile>(), scale: 1 };
  shelves.set(rows, shelf);
  return shelf;
}

/** False once one of its messages has gone on. Some wait at a cut for minutes, and are drawn once all the same. */
function isGood({ chunks, open }: Tile, own: readonly Chunk[]): boolean {
  const isAsBefore = open.every(
    ({ message, at, waits }) =>
      message.delivery === 'under way' && message.at === at && message.waits === waits,
  );
  if (!isAsBefore) return false;
  return chunks.length === own.length && chunks.every((chunk, index) => chunk === own[index]);
}

/** `like`: for a tile that is still filling, the previous tile, so that it does not switch to bins as it fills. */
function cut(chunks: readonly Chunk[], rows: Rows, view: View, delay: number, like?: Tile): Tile {
  const margin = ((view.until - view.from) / TILE_WIDTH) * MARGIN;
  const touches = (message: Message): boolean =>
    message.at >= view.from - margin &&
    message.sentAt <= view.until + margin &&
    isBetweenLines(message, rows);
  const ended = chunks.flatMap(({ messages }) => messages);
  const flying = chunks.at(-1)?.underWay ?? [];
  const touching = [...ended, ...flying].filter(touches);
  const lively = touching.filter(({ style }) => style !== 'beat');
  const own = detailFor(touching.length, lively.length);
  const detail =
    like !== undefined && DETAIL_LEVELS.indexOf(like.detail) > DETAIL_LEVELS.indexOf(own) ? like.detail : own;
  const drawn = detail === 'all' ? touching : detail === 'lively' ? lively : [];
  const all = [...ended, ...flying];
  const left = detail === 'lively' ? all.filter(({ style }) => style === 'beat') : all;
  const slots = TILE_WIDTH / SLOT_WIDTH;
  const barriers = new Barriers(mergeSpans(chunks, view), rows);
  return {
    view,
    arrows: drawn.map((message) => arrowOf(message, { rows, view, width: TILE_WIDTH, delay, barriers })),
    bins:
      detail === 'all' ? null : binMessages(left, rows, view.from, (view.until - view.from) / slots, slots),
    detail,
    chunks,
    open: flying
      .filter(({ delivery }) => delivery === 'under way')
      .map((message) => ({ message, at: message.at, waits: message.waits })),
  };
}

/** The finest first. */
const DETAIL_LEVELS: readonly Tile['detail'][] = ['all', 'lively', 'none'];

function detailFor(all: number, lively: number): Tile['detail'] {
  if (all <= ARROWS_MAX) return 'all';
  return lively <= ARROWS_MAX ? 'lively' : 'none';
}
