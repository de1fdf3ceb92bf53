import type { Chance, Machine } from './machine.ts';

export type DiskHabits = {
  /** One in so many syncs fails, and what it should have saved is lost at the next loss of power. 0: none. */
  readonly syncFails: number;
  /** One in so many writes finds the disk full, which it then stays for a while. 0: none. */
  readonly fills: number;
  /** One file in so many cannot be opened, because the process has too many. 0: none. */
  readonly refuses: number;
  /** One look in so many finds the folder gone, which then is back in a moment. 0: none. */
  readonly vanishes: number;
  /** After a loss of power, a long write may be there without its beginning: pages reach a disk in any order. */
  readonly anyOrder: boolean;
};

/** When a disk is slow, full, or not there, and what it fails at. */
export class DiskTroubles {
  readonly #machine: Machine;
  readonly #chance: Chance;
  #fullUntil = 0;
  #blockedUntil = 0;
  #slowUntil = 0;
  #awayUntil = 0;
  habits: DiskHabits;
  /** Whether it has failed a program since the process was started. */
  hasFailed = false;
  /** Whether a sync has, so that a class which stops is right to. */
  hasLost = false;
  /** Called when it begins to be slow by itself, with for how many milliseconds. */
  onStall: (ms: number) => void = () => undefined;

  constructor(machine: Machine, chance: Chance, habits: DiskHabits) {
    this.#machine = machine;
    this.#chance = chance;
    this.habits = habits;
  }

  /** Another process is up, which it has not failed yet. */
  forgive(): void {
    this.hasFailed = false;
    this.hasLost = false;
  }

  /** Whether its folder can be reached at all: somebody may have pulled it out for a moment. */
  get isThere(): boolean {
    const { vanishes } = this.habits;
    if (vanishes > 0 && this.#machine.now >= this.#awayUntil && this.#chance(vanishes) === 0) {
      this.#awayUntil = this.#machine.now + this.#chance(5000);
      this.#machine.saw('a folder that was away for a moment');
    }
    const isThere = this.#machine.now >= this.#awayUntil;
    if (!isThere) this.hasFailed = true;
    return isThere;
  }

  /** It is slow for a while, as under a backup. Returns for how many milliseconds. */
  stall(): number {
    const ms = 500 + this.#chance(3000);
    this.#slowUntil = this.#machine.now + ms;
    return ms;
  }

  /** It refuses every write for so many milliseconds, as a stalled Redis does. */
  block(ms: number): void {
    this.#blockedUntil = this.#machine.now + ms;
  }

  get isFull(): boolean {
    return this.#machine.now < this.#fullUntil;
  }

  /** How long a call takes, milliseconds. */
  latency(kind: string): number {
    if (this.#chance(3000) === 0) this.onStall(this.stall());
    const usual = kind.endsWith('sync') ? 1 + this.#chance(12) : 0.05 + this.#chance(10) / 10;
    if (this.#machine.now >= this.#slowUntil) return usual;
    return this.#chance(8) === 0 ? 2000 : usual * 40;
  }

  /** Why a call fails; null for one that does not. */
  faultOf(kind: string): string | null {
    const { fills, refuses, syncFails } = this.habits;
    if (kind === 'write' && this.#machine.now < this.#blockedUntil) return this.failed('ENOSPC');
    if (refuses > 0 && kind === 'open' && this.#chance(refuses) === 0) return this.failed('EMFILE');
    if (fills > 0 && kind === 'write' && this.#chance(fills) === 0) {
      this.#fullUntil = this.#machine.now + this.#chance(8000);
      this.#machine.saw('a full disk');
    }
    if (kind === 'write' && this.isFull && this.#chance(2) === 0) return this.failed('ENOSPC');
    if (syncFails > 0 && kind === 'datasync' && this.#chance(syncFails) === 0) {
      this.#machine.saw('a failed sync');
      this.hasLost = true;
      return this.failed('EIO');
    }
    return null;
  }

  /** It fails a program, with this code. */
  failed(code: string): string {
    this.hasFailed = true;
    return code;
  }
}
