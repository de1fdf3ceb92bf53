import { chargeBudget } from '#shared/base/work-budget.ts';
import type { KeyVersions } from '#shared/engine/witness/versions/version-log.ts';
import { areSeparated, isConfirmedAt, isSameSide, precedes, type Write } from './account.ts';
import { heldTimelineOf, type HeldTimeline, type Period, type SeenWrite } from './held-timeline.ts';
import type { Fate, WriteFate } from './model.ts';

/** Judges a key's writes by the versions that its witness has seen. README.md in this folder has the rule. */
export function judgeByVersions(writes: readonly Write[], observed: KeyVersions): [string, WriteFate][] {
  chargeBudget(writes.length + observed.moments.length);
  const timeline = heldTimelineOf(writes, observed);
  const judge = new VersionJudge(timeline);
  return timeline.writes.map((write) => [write.operation.id, judge.fateOf(write)]);
}

class VersionJudge {
  readonly #writes: readonly SeenWrite[];
  readonly #periods: readonly Period[];
  /** By write: the earliest time at which a single copy could have applied another write after it. */
  readonly #overwritableAt: readonly number[];

  constructor({ writes, periods }: HeldTimeline) {
    this.#writes = writes;
    this.#periods = periods;
    const hasConditions = writes.some(
      ({ action, operation }) => action === 'cas' || operation.options?.['if'] !== undefined,
    );
    this.#overwritableAt = writes.map((write) => {
      const first = hasConditions ? writes.find((other) => couldReplace(other, write)) : write;
      return Math.max(write.operation.invoked, first?.operation.invoked ?? Infinity);
    });
  }

  fateOf(write: SeenWrite): WriteFate {
    const present = this.#periods.at(-1);
    if (present === undefined || !(write.isConfirmed || write.hasTakenEffect)) return fate('unknown');
    if (present.held.includes(write)) {
      const rival = this.#rivalOf(write, present);
      // A write that two coordinators have carried out can be its own sibling.
      if (rival !== undefined || present.siblings.flat().includes(write)) return fate('conflicting', rival);
      if (this.#successorsOf(write, present).length === 0) return fate('kept');
    }
    if (!this.#hasVanished(write)) return fate('replaced', this.#replacementOf(write));
    return write.isConfirmed ? fate('lost', this.#keptInsteadOf(write)) : fate('unknown');
  }

  /** Whether a single copy could have applied a write, and then something that it had applied by a time. */
  #isExplainedBy(appliedBy: number, write: SeenWrite): boolean {
    return appliedBy >= (this.#overwritableAt[write.index] ?? 0);
  }

  #mayFollow(later: SeenWrite, earlier: SeenWrite): boolean {
    return later !== earlier && this.#isExplainedBy(later.appliedBy, earlier);
  }

  /** Whether, at some time since a write was last held, nothing that was held could have followed it. */
  #hasVanished(write: SeenWrite): boolean {
    return !this.#isExplainedBy(this.#periods[write.goneFrom]?.leastAppliedBy ?? Infinity, write);
  }

  /** For a write that is held in a period. */
  #rivalOf(write: SeenWrite, { held, siblings, until }: Period): SeenWrite | undefined {
    // Another copy's siblings can include a version that this write has overwritten.
    const copy = siblings.findLast((writes) => writes.length > 1 && writes.includes(write));
    const sibling = copy?.find((other) => other !== write);
    const isRival = (other: SeenWrite): boolean => {
      if (other === write || !isConfirmedAt(other, until)) return false;
      // Both have left the key absent.
      if (write.action === 'delete' && other.action === 'delete') return false;
      return areSeparated(write, other) || (!this.#mayFollow(other, write) && !this.#mayFollow(write, other));
    };
    return sibling ?? held.find(isRival);
  }

  /** The writes that have taken a write's place in a period. While it is held, they show that its holders are behind. */
  #successorsOf(write: SeenWrite, period: Period): SeenWrite[] {
    const { held, until } = period;
    if (!held.includes(write)) return held.filter((other) => this.#mayFollow(other, write));
    if (held.length === 1 || this.#rivalOf(write, period) !== undefined) return [];
    const isNewer = (other: SeenWrite): boolean =>
      write.timestamp === null ? precedes(write, other) : (other.timestamp ?? Infinity) > write.timestamp;
    return held.filter(
      (other) => this.#mayFollow(other, write) && isConfirmedAt(other, until) && isNewer(other),
    );
  }

  /**
   * The next write on the same side or, if none was confirmed by then, the one that the copies had in its place when
   * the key was next written. Copies pass through other versions while they converge, which are not reported.
   */
  #replacementOf(write: SeenWrite): SeenWrite | undefined {
    const fits = (other: SeenWrite): boolean =>
      couldReplace(other, write) && !(other.isConfirmed && this.#hasVanished(other));
    let replacement: SeenWrite | undefined;
    for (let i = write.answeredIn; i < this.#periods.length; i++) {
      const period = this.#periods[i];
      if (period?.isBeforeWrite !== true) continue;
      const isGone = i >= write.goneFrom;
      const isCurrent = !isGone && this.#successorsOf(write, period).length === 0;
      if (isCurrent) replacement = undefined;
      else
        replacement ??=
          this.#nextOnSide(write, period.until, fits) ?? this.#successorsOf(write, period).findLast(fits);
      if (isGone && replacement !== undefined) return replacement;
    }
    return replacement ?? this.#writes.find(fits);
  }

  #nextOnSide(write: SeenWrite, until: number, fits: (other: SeenWrite) => boolean): SeenWrite | undefined {
    for (let i = write.index + 1; ; i++) {
      const next = this.#writes[i];
      if (next === undefined || next.operation.invoked >= until) return undefined;
      if (isConfirmedAt(next, until) && precedes(write, next) && isSameSide(next, write) && fits(next))
        return next;
    }
  }

  /** What the copies held while a lost write's absence was unexplained, up to the next write. */
  #keptInsteadOf(write: SeenWrite): SeenWrite | undefined {
    let found: Period | undefined;
    for (let i = write.goneFrom; i < this.#periods.length; i++) {
      const period = this.#periods[i];
      if (period !== undefined && !this.#isExplainedBy(period.appliedBy, write)) found = period;
      if (found !== undefined && period?.isBeforeWrite === true) break;
    }
    return found?.held.at(-1);
  }
}

function couldReplace(later: Write, earlier: Write): boolean {
  return later !== earlier && !precedes(later, earlier) && canOverwrite(later, earlier);
}

/** Whether a write's condition, if it has one, holds for the value that `earlier` has left. */
function canOverwrite({ action, operation }: Write, earlier: Write): boolean {
  const found = earlier.operation.value;
  if (action === 'cas') return (operation.expected ?? null) === found;
  const condition = operation.options?.['if'];
  if (condition === undefined) return true;
  if (condition === 'EXISTS') return found !== null;
  return found === (condition === 'NOT EXISTS' ? null : condition);
}

function fate(name: Fate, cause?: Write): WriteFate {
  return { fate: name, cause: cause?.operation.id ?? null };
}
