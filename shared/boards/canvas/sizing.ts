import { SIZE_MAX } from './picture.ts';
import { stencilCells, stencilOf, type Stencil } from './stencils.ts';

/** The side of a square picture, and the strokes that each painter gets. */
export type Sizing = { readonly size: number; readonly budget: number };

/** A group and the number of students and bots that paint in it. */
export type PaintingGroup = { readonly group: string | null; readonly painters: number };

/** A smaller stencil is hard to recognise. */
export const SIZE_MIN = 7;

/** The share of a group's strokes that should complete its stencil. The rest covers idle students and collisions. */
const TARGET_SHARE = 0.8;

/** An unfinished stencil is worse than a few spare strokes. */
const SHORTFALL_WEIGHT = 1.5;

/** The picture and budget with which each group comes closest to needing 80% of its strokes. */
export function sizingFor(groups: readonly PaintingGroup[]): Sizing {
  const active = groups.filter(({ painters }) => painters > 0);
  const total = active.reduce((sum, { painters }) => sum + painters, 0);
  const misfitOf = ({ size, budget }: Sizing): number =>
    Math.max(
      0,
      ...active.map(({ group, painters }) => {
        const excess = stencilArea(stencilOf(group), size) / (painters * budget) - TARGET_SHARE;
        return excess > 0 ? SHORTFALL_WEIGHT * excess : -excess;
      }),
    );
  const sizes = Array.from({ length: SIZE_MAX - SIZE_MIN + 1 }, (_, i) => SIZE_MIN + i);
  // With more than two groups, all but one may share a copy, and their strokes must fit into it.
  const together = active.length > 2 ? total - Math.min(...active.map(({ painters }) => painters)) : 0;
  return budgetsFor(total)
    .flatMap((budget) => sizes.map((size) => ({ size, budget })))
    .filter(({ size, budget }) => size === SIZE_MAX || size * size >= together * budget)
    .reduce((best, sizing) => (misfitOf(sizing) < misfitOf(best) ? sizing : best));
}

/** Small pictures grow in large steps, so a small class needs a choice of budgets. */
function budgetsFor(painters: number): readonly number[] {
  if (painters < 12) return [6, 7, 8];
  if (painters <= 18) return [4, 5, 6];
  if (painters <= 26) return [3, 4, 5];
  if (painters <= 100) return [3, 4];
  return painters <= 300 ? [3] : [2];
}

const areas = new Map<string, number>();

function stencilArea(stencil: Stencil, size: number): number {
  const key = `${stencil} ${size}`;
  const area = areas.get(key) ?? stencilCells(stencil, size).length;
  areas.set(key, area);
  return area;
}
