import type { InstructorCommand } from '../../../../../shared/wire/watch.ts';
import { faultText } from '../../../text/faults.ts';
import { again, isCut, type ActiveFault } from '../../../moments/faults.ts';

/** The commands that undo the last action, its description, and whether it was a heal. */
export type UndoAction = {
  readonly commands: readonly InstructorCommand[];
  readonly what: string;
  readonly isHealing: boolean;
};

/** Remembers the cuts that the last heal removed, so that Undo can restore them. */
export class HealHistory {
  #last: { readonly cuts: readonly ActiveFault[]; readonly seq: number } | null = $state.raw(null);

  /** Records a heal of all links. `faults` and `seq` are the active faults and the last entry just before it. */
  note(faults: readonly ActiveFault[], seq: number): void {
    const cuts = faults.filter(isCut);
    this.#last = cuts.length === 0 ? null : { cuts, seq };
  }

  /** Call after the heal has been undone. */
  forget(): void {
    this.#last = null;
  }

  /** What Undo would revert: the latest fault, or the heal if that came later. Null if there is nothing to undo. */
  undoing(faults: readonly ActiveFault[]): UndoAction | null {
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
