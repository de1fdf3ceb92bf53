import { canonicalText, type Operation } from './history.ts';

/**
 * The verdict on one key so far. `undecided`: only the full check (linearizable.ts) can decide, as when an operation is
 * neither a read nor a write, a read cannot be matched with one retained write, a guessed match leads to a conflict,
 * or too many writes are unfinished.
 */
export type LiveVerdict =
  | { readonly kind: 'ok' | 'undecided' }
  | { readonly kind: 'violated'; readonly operations: readonly Operation[] };

/** The maximum number of finished writes, and of pending reads, kept per key. Beyond it, the oldest are evicted. */
const MAX_WRITES = 1024;
/** An unfinished write can still take effect, so it is never evicted. A key may have this many times as many. */
const UNFINISHED_FACTOR = 4;

/** A write (null: the initial value) and its reads. Of these, `ended` returned first and `began` was called last. */
type Zone = {
  readonly write: Operation | null;
  /** When the write itself returned; Infinity until then. */
  ret: number;
  /** The store's version of the value, once the write or a read has reported it. */
  version: string | undefined;
  ended: Operation | null;
  began: Operation | null;
};

const firstReturn = ({ ended, write }: Zone): number =>
  write === null ? -Infinity : (ended?.ret ?? Infinity);
const lastCall = ({ began }: Zone): number => began?.call ?? -Infinity;

/**
 * The incremental linearizability check of one register, by Gibbons and Korach's zones. live.ts reports each call and
 * return to it. A write and the reads of its value form a zone, and no other write can come between them. So if each of
 * two zones has an operation that returned before one of the other's was called, no valid order exists.
 */
export class LiveKey {
  verdict: LiveVerdict;
  readonly #initial: Zone = { write: null, ret: -Infinity, version: undefined, ended: null, began: null };
  /** The zones of each value, by its canonical form. */
  readonly #zones = new Map<string, Zone[]>([[canonicalText(null), [this.#initial]]]);
  /** The zone of every retained write that has returned, in that order. */
  #finished: Zone[] = [];
  #unfinishedCount = 0;
  /** The zones in which an operation has returned, sorted by first return. */
  #byFirstReturn: Zone[] = [];
  /** The completed write that was called last. Any write that returned before that call is overwritten. */
  #latest: Operation | null = null;
  /** For each pending read, by position: the value of `#latest` when the read was called. */
  readonly #latestAt = new Map<number, Operation>();
  /** The last return of an evicted write, or the last call of one of their reads. Null until a write is evicted. */
  #evictedUntil: number | null = null;
  /** True once a version was attributed to one of several writes that could have produced it. */
  #hasGuessed = false;
  readonly #maxWrites: number;

  constructor(kind: 'ok' | 'undecided', maxWrites: number = MAX_WRITES) {
    this.verdict = { kind };
    this.#maxWrites = maxWrites;
  }

  called(operation: Operation): void {
    if (this.verdict.kind !== 'ok') return;
    if (operation.kind === 'read') this.#trackRead(operation);
    else if (operation.kind === 'write') this.#addZone(operation);
    else this.#giveUp();
  }

  returned(operation: Operation): void {
    if (this.verdict.kind !== 'ok') return;
    const zone = operation.kind === 'read' ? this.#zoneSeenBy(operation) : this.#zoneOf(operation);
    if (zone === null) return;
    if (operation.kind === 'write') {
      const { version } = operation.line;
      if (this.#hasGuessed && zone.version !== undefined && zone.version !== version) {
        this.#giveUp();
        return;
      }
      zone.ret = operation.ret;
      zone.version = version;
      if (this.#latest === null || operation.call > this.#latest.call) this.#latest = operation;
      this.#unfinishedCount--;
      this.#finished.push(zone);
    } else zone.version ??= operation.line.version;
    const isNew = zone.ended === null;
    zone.ended ??= operation;
    if (zone.began === null || operation.call > zone.began.call) zone.began = operation;
    // The initial value precedes every write.
    if (isNew && zone.write === null) this.#byFirstReturn.unshift(zone);
    else if (isNew) this.#byFirstReturn.push(zone);
    this.#checkConflicts(zone);
    if (this.#finished.length > this.#maxWrites) this.#evictOverwritten();
  }

  failed(operation: Operation): void {
    if (this.verdict.kind !== 'ok' || operation.kind !== 'write') return;
    const zone = this.#zoneOf(operation);
    if (zone === null) return;
    if (zone.ended === null) this.#drop(zone);
    else this.#violate([zone.ended]);
  }

  #trackRead(read: Operation): void {
    if (this.#latest === null) return;
    this.#latestAt.set(read.at, this.#latest);
    // Reads that never return are evicted eventually. That only makes equal values harder to tell apart.
    const [oldest] = this.#latestAt.keys();
    if (this.#latestAt.size > this.#maxWrites && oldest !== undefined) this.#latestAt.delete(oldest);
  }

  #addZone(write: Operation): void {
    const zone: Zone = { write, ret: Infinity, version: undefined, ended: null, began: write };
    const value = canonicalText(write.value);
    const others = this.#zones.get(value);
    if (others === undefined) this.#zones.set(value, [zone]);
    else others.push(zone);
    if (++this.#unfinishedCount > UNFINISHED_FACTOR * this.#maxWrites) this.#giveUp();
  }

  /** The zone of a write, or null if it is not retained. */
  #zoneOf(write: Operation): Zone | null {
    const zones = this.#zones.get(canonicalText(write.value)) ?? [];
    return zones.find((zone) => zone.write?.at === write.at) ?? null;
  }

  /** The zone that a read belongs to. If there is none, or no safe guess, sets the verdict and returns null. */
  #zoneSeenBy(read: Operation): Zone | null {
    const zones = this.#zones.get(canonicalText(read.out)) ?? [];
    const latest = this.#latestAt.get(read.at) ?? null;
    this.#latestAt.delete(read.at);
    const since = latest?.call ?? -Infinity;
    // The read began before the evicted writes were overwritten, so it may have seen one of them.
    if (this.#evictedUntil !== null && since <= this.#evictedUntil) {
      this.#giveUp();
      return null;
    }
    const [only] = zones;
    if (zones.length === 1 && only !== undefined) return only;
    // Prefer a write with the read's version. Failing that, take one that was not overwritten before the read began.
    const { version } = read.line;
    const possible = zones.filter(({ write, ret }) => (write === null ? latest === null : ret >= since));
    const named = zones.filter((zone) => version !== undefined && zone.version === version);
    const unversioned = possible.filter((zone) => version === undefined || zone.version === undefined);
    const [first, ...more] = named.length > 0 ? named : unversioned;
    if (first !== undefined && more.length === 0) return first;
    // Several pending writes could have produced this version. Choosing the oldest constrains the others least.
    if (first !== undefined && version !== undefined && unversioned.every(({ ret }) => ret === Infinity)) {
      this.#hasGuessed = true;
      return first;
    }
    if (possible.length > 0 || this.#evictedUntil !== null) this.#giveUp();
    else {
      const writes = zones.flatMap(({ write, ended }) => (write === null ? [] : [ended ?? write]));
      this.#violate([...writes, ...(latest === null ? [] : [latest]), read]);
    }
    return null;
  }

  /**
   * Two zones conflict if each one's first return precedes the other's last call. In order of first return, this
   * compares the zone with the nearest ones before it, and with those that follow up to its last call.
   */
  #checkConflicts(zone: Zone): void {
    const start = this.#firstAfter(firstReturn(zone));
    for (const other of [...this.#before(start), ...this.#within(start, lastCall(zone))]) {
      if (other !== zone && firstReturn(other) < lastCall(zone) && firstReturn(zone) < lastCall(other)) {
        const named = [zone.write, zone.ended, zone.began, other.write, other.ended, other.began];
        this.#violate([...new Set(named)].filter((each) => each !== null));
        return;
      }
    }
  }

  /**
   * The zones before an index, backwards. It stops at one whose last call follows every earlier one's first return: an
   * earlier zone that reached past it would conflict with it, which has been ruled out.
   */
  *#before(index: number): Generator<Zone> {
    for (let i = index - 1; i >= 0; i--) {
      const [zone, earlier] = [this.#byFirstReturn[i] as Zone, this.#byFirstReturn[i - 1]];
      yield zone;
      if (earlier !== undefined && firstReturn(earlier) < lastCall(zone)) return;
    }
  }

  *#within(start: number, end: number): Generator<Zone> {
    for (let i = start; i < this.#byFirstReturn.length; i++) {
      const zone = this.#byFirstReturn[i] as Zone;
      if (firstReturn(zone) >= end) return;
      yield zone;
    }
  }

  /** The index of the first zone whose first return is at or after `time`. */
  #firstAfter(time: number): number {
    let low = 0;
    let high = this.#byFirstReturn.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (firstReturn(this.#byFirstReturn[middle] as Zone) < time) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /**
   * Evicts those of the older half of the finished writes that no new read may see. A later read of a value with no zone
   * left makes the key undecided.
   */
  #evictOverwritten(): void {
    const middle = this.#finished[this.#maxWrites >> 1]?.ret ?? -Infinity;
    const horizon = Math.min(middle, this.#latest?.call ?? -Infinity);
    const endOf = (zone: Zone): number => Math.max(zone.ret, lastCall(zone));
    const dropped = this.#finished.filter((zone) => endOf(zone) < horizon);
    // Evicting only a few would repeat this scan for almost every write.
    if (dropped.length < this.#maxWrites / 8) {
      this.#giveUp();
      return;
    }
    this.#evictedUntil = Math.max(this.#evictedUntil ?? -Infinity, ...dropped.map(endOf));
    const evicted = new Set(dropped);
    this.#finished = this.#finished.filter((zone) => !evicted.has(zone));
    for (const value of new Set(dropped.map(({ write }) => canonicalText(write?.value ?? null)))) {
      const left = (this.#zones.get(value) ?? []).filter((zone) => !evicted.has(zone));
      if (left.length > 0) this.#zones.set(value, left);
      else this.#zones.delete(value);
    }
    this.#byFirstReturn = this.#byFirstReturn.filter((zone) => !evicted.has(zone));
  }

  #drop(zone: Zone): void {
    const value = canonicalText(zone.write?.value ?? null);
    const left = (this.#zones.get(value) ?? []).filter((other) => other !== zone);
    if (left.length > 0) this.#zones.set(value, left);
    else this.#zones.delete(value);
    this.#unfinishedCount--;
  }

  /** After a guess, a different guess might have been valid, so the full check must decide. */
  #violate(operations: readonly Operation[]): void {
    if (this.#hasGuessed) this.#giveUp();
    else this.verdict = { kind: 'violated', operations };
  }

  #giveUp(): void {
    if (this.verdict.kind !== 'ok') return;
    this.verdict = { kind: 'undecided' };
    this.#zones.clear();
    this.#latestAt.clear();
    this.#finished = [];
    this.#byFirstReturn = [];
  }
}
