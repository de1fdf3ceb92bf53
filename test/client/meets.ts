import { between, type Box, type Segment } from '#client/src/diagrams/base/geometry.ts';

/** Some part of the segment lies in the box. */
export function meets(box: Box, [from, to]: Segment): boolean {
  const middle = between(from, to, 0.5);
  const [offset, half] = [
    { x: middle.x - box.x, y: middle.y - box.y },
    { x: Math.abs(to.x - middle.x), y: Math.abs(to.y - middle.y) },
  ];
  const across = Math.abs(offset.x * (to.y - middle.y) - offset.y * (to.x - middle.x));
  return (
    Math.abs(offset.x) <= box.width / 2 + half.x &&
    Math.abs(offset.y) <= box.height / 2 + half.y &&
    across <= (box.width * half.y + box.height * half.x) / 2
  );
}
