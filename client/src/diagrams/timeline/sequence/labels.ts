import type { Arrow } from '#shared/scene/timeline/model.ts';
import type { Box, Size } from '../measure.ts';

export type Point = { readonly x: number; readonly y: number };
export type Line = { readonly start: Point; readonly end: Point };

/** Where along an arrow its label may be, best first. */
const SHARES = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.14, 0.86];
/** How far beside it, in steps that just clear the arrow. */
const SIDES = [0, -1, 1, -2, 2, -3, 3];
const COST = { overlap: 60, tip: 8, crossing: 0.6, beside: 1.2 };
const SAMPLES = Array.from({ length: 21 }, (_, i) => i / 20);
/** The room of an arrow's head or cross, from its tip. In em. */
const TIP = 0.5;

/** The indices of the arrows that share a label: a broadcast has only one. */
export function fansOf(arrows: readonly Arrow[]): number[][] {
  const looks = arrows.map(({ from, sent, word, values, delay }) =>
    JSON.stringify([from, sent, word, values, delay]),
  );
  return [...new Set(looks)].map((look) => looks.flatMap((other, i) => (other === look ? i : [])));
}

export function pointOn({ start, end }: Line, share: number): Point {
  return { x: start.x + (end.x - start.x) * share, y: start.y + (end.y - start.y) * share };
}

/** The place on or beside one of its own arrows where a label hides least. */
export function placeLabel(
  size: Size,
  own: readonly Line[],
  lines: readonly Line[],
  obstacles: readonly Box[],
  bounds: Box,
): Box {
  const others = lines
    .filter((line) => !own.includes(line))
    .flatMap((line) => SAMPLES.map((at) => pointOn(line, at)));
  const tips = lines.map(({ end }) => ({ x: end.x - TIP, y: end.y - TIP, width: 2 * TIP, height: 2 * TIP }));
  let best = { cost: Infinity, box: { ...size, x: 0, y: 0 } };
  for (const line of own)
    for (const [rank, share] of SHARES.entries())
      for (const side of SIDES) {
        const { x, y } = pointOn(line, share);
        const box = {
          ...size,
          x: x - size.width / 2 + side * (size.width / 2 + TIP),
          y: y - size.height / 2,
        };
        const outside = size.width * size.height - overlap(box, bounds);
        const covered = (boxes: readonly Box[]): number =>
          boxes.reduce((sum, one) => sum + overlap(box, one), 0);
        const cost =
          COST.overlap * (covered(obstacles) + outside) +
          COST.tip * covered(tips) +
          COST.crossing * others.filter((point) => contains(box, point)).length +
          COST.beside * Math.abs(side) +
          rank / SHARES.length;
        if (cost < best.cost) best = { cost, box };
      }
  return best.box;
}

function overlap(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}

function contains(box: Box, { x, y }: Point): boolean {
  return x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height;
}
