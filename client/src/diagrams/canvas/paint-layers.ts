import { positionOf, type Cells } from '#shared/boards/canvas/picture.ts';
import { paintArt, type Art, type Layer } from './cell-art.ts';

/** A whole picture's paint as one path for each shape and colour. An element for each cell would stall a phone. */
export function paintLayers(colours: Cells, size: number): Art {
  const centres = new Map<Layer, string[]>();
  for (const [cell, groups] of colours.entries()) {
    const { row, column } = positionOf(cell, size);
    for (const layer of paintArt(groups)) {
      const moves = centres.get(layer) ?? [];
      moves.push(`M${10 * column + 5} ${10 * row + 5}`);
      centres.set(layer, moves);
    }
  }
  return [...centres].map(([layer, moves]) => {
    const shape = relativePath(layer.path);
    return { ...layer, path: moves.join(shape) + shape };
  });
}

/** Rewrites the absolute moves and lines of one shape, so that it is drawn around the current point. */
function relativePath(path: string): string {
  let [x, y] = [0, 0];
  return path.replace(/([MLHV])([-\d. ]+)/g, (_, command: string, numbers: string) => {
    const [first = 0, second = 0] = numbers.split(' ').map(Number);
    const [fromX, fromY] = [x, y];
    [x, y] = command === 'H' ? [first, y] : command === 'V' ? [x, first] : [first, second];
    return `${command === 'M' ? 'm' : 'l'}${(x - fromX).toFixed(2)} ${(y - fromY).toFixed(2)}`;
  });
}
