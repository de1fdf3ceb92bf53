import type { NodeId } from '#shared/sim/operation.ts';
import type { Box, Point, Segment } from './geometry.ts';

/** A partition that a tap can heal, unless its `cut` is `none`. */
export type GestureBorder = {
  readonly link: { readonly cut: string };
  readonly sides: readonly [from: readonly NodeId[], to: readonly NodeId[]];
  readonly segments: readonly Segment[];
};

/** What controls need to know of a picture: the stage's layout has it, and so have the groups' cards. In em. */
export type GestureLayout = {
  readonly detail: 'card' | 'disc' | 'dot';
  readonly bounds: Box;
  /** Where the regions end. */
  readonly floor: number;
  /** For each region: where a dragged node may be dropped, its coloured area, and its group. */
  readonly tiles: readonly Box[];
  readonly grounds: readonly Box[];
  readonly regionNames: readonly (string | null)[];
  readonly nodes: ReadonlyMap<NodeId, Point & { readonly region: number }>;
  /** A node without a box gets no control. */
  readonly boxes: ReadonlyMap<string, Box>;
  /** The last are those of the present. */
  readonly borders: readonly (readonly GestureBorder[])[];
  /** Where the link between two regions has its control, in a picture that draws cables between them. */
  readonly cables?: readonly { readonly a: number; readonly b: number; readonly mark: Point }[];
};
