import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import { hasPosition, type Tile } from './tiles.ts';

/** The key of the last tile, which is always there. */
export const END_KEY = 'end';

/** What the tiles of an open overview share. Tiles are named by their keys. */
export class OverviewState {
  /** The tile whose menu is open. */
  menu: string | null = $state(null);
  /** The one tile that Tab stops at. The arrow keys lead to the others. */
  tabStop: string | null = $state(null);
  drawsThumbnails = $state(false);
  readonly classroom: ConsoleClassroom;
  readonly #lastEndingId: number = $derived.by(
    () => this.classroom.sequence.entries.findLast(({ kind }) => kind === 'ending')?.id ?? 0,
  );

  constructor(classroom: ConsoleClassroom) {
    this.classroom = classroom;
  }

  toggleMenu(key: string): void {
    this.menu = this.menu === key ? null : key;
  }

  /** The focus returns to the tile, because the menu's buttons go away. */
  closeMenu(): void {
    document.querySelector('[data-menu]')?.parentElement?.querySelector('button')?.focus();
    this.menu = null;
  }

  /** `present`: the class is here, but the teacher is looking back at something else. */
  placeOf(tile: Tile): 'on-wall' | 'present' | null {
    const { sequence } = this.classroom;
    const { lookingAt } = sequence;
    if (hasPosition(tile, lookingAt, sequence.entryAt(lookingAt))) return 'on-wall';
    if (!this.isPresent(tile)) return null;
    return lookingAt === null ? 'on-wall' : 'present';
  }

  /** Whether the class is at this tile of the current meeting. A lobby, or a part from last time, has no entry in it. */
  isPresent(tile: Tile): boolean {
    const { sequence, plan } = this.classroom;
    const entry = sequence.entryAt(sequence.present);
    const isToday = entry !== null && entry.id > this.#lastEndingId;
    if (tile.state === 'shown') return isToday && hasPosition(tile, sequence.present, entry);
    if (isToday || entry?.kind === 'ending') return false;
    return tile.row === plan.onWall[0] && (tile.slide === null || tile.state === 'running');
  }
}
