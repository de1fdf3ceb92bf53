import { elementsOf } from '#client/src/diagrams/stage/elements.ts';
import { focusElements } from '#client/src/diagrams/stage/focus.ts';
import { columnsOf, isCrowded } from '#client/src/diagrams/stage/layout/columns.ts';
import { layOut, plannedScale, type Layout } from '#client/src/diagrams/stage/layout/layout.ts';
import type { Scene } from '#shared/scene/scene.ts';

export const WALL = { width: 50, height: 22 };
export const PHONE = { width: 24, height: 32 };

/** A scene's last frame, with the sizes that a browser typically measures. */
export function layOutScene(
  scene: Scene,
  { box = WALL, isLive = false, copy = { width: 4.5, height: 2.2 }, requestHeight = 3, nameWidth = 2.3 } = {},
): Layout {
  const all = elementsOf(scene);
  const elements = isCrowded(all, isLive) ? all : focusElements(all);
  const row = columnsOf(scene, elements, isLive);
  const sizes = new Map([
    ...row.columns.flatMap(({ id, isAbsent, requests }) => [
      [`node ${id}`, { width: nameWidth, height: 2.3 }] as const,
      ...(isAbsent ? [] : [[`copy ${id}`, copy] as const]),
      ...(requests.length === 0 ? [] : [[`requests ${id}`, { width: 7, height: requestHeight }] as const]),
    ]),
    ['link 1', { width: 4.9, height: 1.4 }],
    ...elements.trails.flatMap(({ labels }) =>
      labels.map(({ key }) => [key, { width: 3, height: 1.3 }] as const),
    ),
  ]);
  return layOut(elements, row, elements.networks.length - 1, { box, sizes, scale: plannedScale(row, box) });
}
