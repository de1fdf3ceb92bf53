import { lookUp } from '#shared/base/table.ts';
import type { CellMerge, Dispute, Ruling } from '#shared/boards/canvas/merge/model.ts';
import type { ActHistory } from '../../../../state/act-history.ts';
import type { Act } from '../../../../state/classroom-state.ts';

/**
 * The stored merge of the current picture. Changes run inside the file's write queue, against the state that they
 * change, and only their difference is written. They throw StoreError, and are dropped if another picture has begun.
 */
export class MergeState {
  readonly #history: ActHistory;

  constructor(history: ActHistory) {
    this.#history = history;
  }

  get ruling(): Ruling | null {
    return mergeOf(this.#history.current).ruling ?? null;
  }

  /** Stores a cluster's first disputes. */
  begin(picture: number, cluster: string, disputes: Dispute[]): Promise<void> {
    return this.#change(picture, (merge) => ({
      ...merge,
      disputes: { ...merge.disputes, [cluster]: lookUp(merge.disputes, cluster) ?? disputes },
    }));
  }

  /** Null until the cluster's painters have been paired. */
  disputesIn(cluster: string): readonly Dispute[] | null {
    return lookUp(mergeOf(this.#history.current).disputes, cluster) ?? null;
  }

  changeDisputes(
    picture: number,
    cluster: string,
    change: (disputes: Dispute[], merge: CellMerge) => Dispute[],
  ): Promise<void> {
    return this.#change(picture, (merge) => {
      const disputes = change(lookUp(merge.disputes, cluster) ?? [], merge);
      return { ...merge, disputes: { ...merge.disputes, [cluster]: disputes } };
    });
  }

  /** The first ruling is final. */
  setRuling(picture: number, ruling: Ruling): Promise<void> {
    return this.#change(picture, (merge) => ({ ruling, ...merge }));
  }

  #change(picture: number, change: (merge: CellMerge) => CellMerge): Promise<void> {
    return this.#history.changeCurrent((act) =>
      act.round?.number === picture ? { cellMerge: change(mergeOf(act)) } : {},
    );
  }
}

function mergeOf({ round, cellMerge }: Act): CellMerge {
  const picture = round?.number ?? 0;
  return cellMerge?.picture === picture ? cellMerge : { picture, disputes: {} };
}
