/* Moves the keyboard's focus among the overview's tiles. */

/** A pause this long begins a new number. */
const NUMBER_GAP_MS = 1500;

export class TileKeys {
  #digits = '';
  #typedAt = -Infinity;

  /** The arrow keys, Home and End move to another tile, and a number moves to that slide. */
  press(event: KeyboardEvent, root: HTMLElement): void {
    const tiles = [...root.querySelectorAll<HTMLElement>('[data-tile]')];
    const target = /^\d$/.test(event.key) ? this.#slideAfter(event, tiles) : neighbourOf(event, tiles);
    if (target === undefined) return;
    event.preventDefault();
    target.focus();
  }

  #slideAfter({ key, timeStamp }: KeyboardEvent, tiles: readonly HTMLElement[]): HTMLElement | undefined {
    this.#digits = timeStamp - this.#typedAt < NUMBER_GAP_MS ? this.#digits + key : key;
    this.#typedAt = timeStamp;
    return tiles.findLast(({ dataset }) => dataset['slide'] === this.#digits);
  }
}

function neighbourOf({ key, target }: KeyboardEvent, tiles: readonly HTMLElement[]): HTMLElement | undefined {
  const index = tiles.findIndex((tile) => tile === target);
  const from = tiles[index];
  if (from === undefined) return undefined;
  switch (key) {
    case 'ArrowLeft':
      return tiles[index - 1];
    case 'ArrowRight':
      return tiles[index + 1];
    case 'ArrowUp':
      return nearestInNextLine(from, tiles.slice(0, index).toReversed());
    case 'ArrowDown':
      return nearestInNextLine(from, tiles.slice(index + 1));
    case 'Home':
      return tiles[0];
    case 'End':
      return tiles.at(-1);
    default:
      return undefined;
  }
}

function nearestInNextLine(from: HTMLElement, others: readonly HTMLElement[]): HTMLElement | undefined {
  const { top, left } = from.getBoundingClientRect();
  const placed = others.map((tile) => ({ tile, box: tile.getBoundingClientRect() }));
  const lineTop = placed.find(({ box }) => box.top !== top)?.box.top;
  const line = placed.filter(({ box }) => box.top === lineTop);
  return line.toSorted((one, other) => Math.abs(one.box.left - left) - Math.abs(other.box.left - left))[0]
    ?.tile;
}
