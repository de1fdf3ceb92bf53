import type { SimulatedDisk } from './disk.ts';
import { chanceOf, type Chance, type Machine } from './machine.ts';
import type { Promises } from './promises.ts';
import { FOLDER } from './server.ts';

const DAY_MS = 24 * 3600 * 1000;
/** Longer than a recording that was set aside is kept, and shorter than one that is used stays. */
const HOLIDAYS_MS = 8 * DAY_MS;
/** A machine whose battery is empty believes another year. */
const WRONG_MS = 1000 * DAY_MS;

/** What becomes of the date between two lives of the server: holidays go by, and it is wrong until somebody sets it. */
export class DateCheck {
  readonly #deps: { machine: Machine; disk: SimulatedDisk; promises: Promises };
  readonly #fate: Chance;
  /** In some runs months go by, in the others hours. */
  readonly #isLong: boolean;
  #holidaysUntil = 0;
  #wrongBy = 0;
  /** The server that starts now is the first one after holidays. */
  isTermBegin = false;

  constructor(parts: { seed: number; machine: Machine; disk: SimulatedDisk; promises: Promises }) {
    this.#deps = parts;
    this.#fate = chanceOf(parts.seed, 'calendar');
    this.#isLong = this.#fate(4) === 0;
  }

  /** While no server runs. */
  turn(): void {
    const { machine } = this.#deps;
    this.setRight();
    this.isTermBegin = false;
    if (this.#fate(12) === 0) {
      this.#wrongBy = this.#fate(2) === 0 ? WRONG_MS : -WRONG_MS;
      this.#change(this.#wrongBy);
      machine.saw('a start with a wrong date');
    } else if (this.#isLong && this.#isEveryClassUsed()) {
      this.#change(HOLIDAYS_MS);
      this.#holidaysUntil = machine.date;
      this.isTermBegin = true;
      machine.saw('holidays');
    }
  }

  /** Somebody sets the date. */
  setRight(): void {
    this.#change(-this.#wrongBy);
    this.#wrongBy = 0;
  }

  #change(ms: number): void {
    const { machine, promises } = this.#deps;
    machine.changeDate(ms);
    if (ms > 0) for (const room of promises.rooms) room.mayHaveAbsences = true;
  }

  /** Whether every class that goes on was written to since the last holidays: none of them may get old. */
  #isEveryClassUsed(): boolean {
    const { disk, promises } = this.#deps;
    return promises.rooms.every(({ id, mayHaveEnded }) => {
      const isUsed = (recording: string) =>
        (disk.touched(`${FOLDER}/${recording}.jsonl`) ?? 0) > this.#holidaysUntil;
      return mayHaveEnded || [...disk.recordingsOf(FOLDER, id).keys()].some(isUsed);
    });
  }
}
