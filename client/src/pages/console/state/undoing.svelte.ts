import type { InstructorCommand } from '../../../../../shared/wire/watch.ts';
import { faultText } from '../../../text/faults.ts';
import { again, isCut, type ActiveFault } from '../../../moments/faults.ts';

/** The commands that take back what was done last, in words what that was, and whether it was a healing. */
export type Undoing = {
  readonly commands: readonly InstructorCommand[];
  readonly what: string;
  readonly isHealing: boolean;
};

/** Remembers what was healed, so that links can be cut again as they were. */
export class Healed {
  #last: { readonly cuts: readonly ActiveFault[]; readonly seq: number } | null = $state.raw(null);

  /** All links were healed. `faults`: those that stood before. `seq`: the last entry of that time. */
  note(faults: readonly ActiveFault[], seq: number): void {
    const cuts = faults.filter(isCut);
    this.#last = cuts.length === 0 ? null : { cuts, seq };
  }

  /** It was taken back. */
  forget(): void {
    this.#last = null;
  }

  /** What would be taken back now: the last fault, or the healing if that came later. Null when there is nothing. */
  undoing(faults: readonly ActiveFault[]): Undoing | null {
    const latest = faults.at(-1);
    const healed = this.#last;
    const isLater = healed !== null && faults.every(({ made }) => made === null || made.seq <= healed.seq);
    if (healed !== null && isLater && !faults.some(isCut)) {
      const commands = healed.cuts.flatMap((cut) => again(cut) ?? []);
      const what = healed.cuts.map((cut) => faultText(cut.what)).join(', ');
      if (commands.length > 0) return { commands, what, isHealing: true };
    }
    if (latest === undefined) return null;
    return { commands: [latest.undo], what: faultText(latest.what), isHealing: false };
  }
}
