import type { GroupView } from '../../diagrams/status/groups.ts';
import { formatList } from '../../text/lists.ts';
import { writeAvailabilityOf } from './write-availability.ts';
import { inOrder, sideName, type SituationView } from '../../../../shared/analysis/sides.ts';
import { wallWords as words } from './words.ts';

/** A state that lasts less than this is transient, as during a vote or a late message. Virtual milliseconds. */
const SETTLED_MS = 1500;

/** Tells people who hear the wall what those who see it notice: each cut, heal and change of who can write, once. */
export class Narrator {
  #sides: string | null = null;
  #announced = '';
  #next = '';
  #since = 0;

  /** The sentences to announce now. The first call only sets the baseline. `now`: virtual time. */
  read(situation: SituationView, groups: readonly GroupView[], now: number): string[] {
    const sides = inOrder(situation.sides, groups);
    const names = sides.map((side) => sideName(side, groups, sides));
    const isWhole = sides.length < 2;
    const division = isWhole ? '' : names.join(' | ');
    const said = writeAvailabilityOf(situation, groups)
      .parts.map(({ text }) => text)
      .join(' ');
    const isFirst = this.#sides === null;
    const announcements: string[] = [];
    if (!isFirst && division !== this.#sides)
      announcements.push(isWhole ? words.healed : words.cutInto(formatList(names)));
    this.#sides = division;
    if (said !== this.#next) {
      this.#next = said;
      this.#since = now;
    }
    if (isFirst) this.#announced = said;
    else if (said !== this.#announced && now - this.#since >= SETTLED_MS) {
      this.#announced = said;
      announcements.push(said);
    }
    return announcements;
  }
}
