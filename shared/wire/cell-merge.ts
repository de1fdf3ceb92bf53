import type { Agreement } from '#shared/boards/canvas/merge/choices.ts';
import type { Absence, Dispute, MergeStep, Ruling } from '#shared/boards/canvas/merge/model.ts';
import type { RuleCost } from '#shared/boards/canvas/merge/rules.ts';

export type RivalView = {
  /** Their version of the cell. */
  readonly value: string;
  readonly group: string;
  readonly node: string;
  /** Null for a bot, and wherever names are not shown. */
  readonly name: string | null;
  readonly isBot: boolean;
  /** By their node's clock. Virtual milliseconds. */
  readonly paintedAt: number;
  readonly hasChosen: boolean;
  /** The version that they chose. Nobody else sees it until the pair's choices are final. */
  readonly choice: string | null;
  readonly absence: Absence | null;
};

/** A cell and its painters, the first painter first. */
export type PairView = Pick<Dispute, 'cell' | 'stage'> & {
  readonly rivals: readonly RivalView[];
  /** Null until the choices are final. */
  readonly agreement: Agreement | null;
  readonly kept: string | null;
};

/** A student's part in merging a picture. */
export type OwnMerge = {
  readonly step: MergeStep;
  readonly ruling: Ruling | null;
  /** The network is cut again, so nothing is written until it heals. */
  readonly isCut: boolean;
  /** As in `MergeBoard`. */
  readonly isStalled: boolean;
  readonly pair: PairView | null;
  /** For a student without a pair: how many pairs there are, and how many agreed, which is null until all have ended. */
  readonly otherPairs?: { readonly count: number; readonly agreed: number | null };
  /** Their cells that are left to the rule. */
  readonly cost: RuleCost;
};

/** How far one cluster has merged its picture. */
export type MergeBoard = {
  readonly cluster: string;
  /** Cells that still have several versions. */
  readonly cellsLeft: number;
  /** Those cells cannot be merged: no node is running, or every attempt has failed. */
  readonly isStalled: boolean;
  /** Confirmed strokes that have lost their cell. */
  readonly brokenPromises: number;
  readonly pairs: { readonly open: number; readonly settled: number; readonly conflicting: number };
  /** A few pairs: the latest conflicts, then the latest agreements, then those that are still choosing. */
  readonly examples: readonly PairView[];
  /** For each group, its cells that are left to the rule. */
  readonly costs: readonly (RuleCost & { readonly group: string })[];
};

/** The merge as walls and consoles see it. The vote is among the canvas's `votes`. */
export type MergeOverview = Pick<OwnMerge, 'step' | 'ruling'> & { readonly boards: readonly MergeBoard[] };

/** A cell that a student has yet to choose for. */
export type MergeTask = {
  readonly cell: number;
  readonly versions: readonly string[];
};
