import type { SceneNode, SceneValue } from '../../../../../shared/scene/model.ts';
import { coloursOf } from '../parts/value-colours.ts';

/** How a disc or dot shows a value. `shape` tells apart what colour alone would not. */
export type Swatch = { readonly colour: string; readonly shape: number };

/** What a small node shows: its copy of the first key. Several values are siblings. */
export function valuesOf({ holdings }: SceneNode): readonly SceneValue[] {
  return holdings[0]?.values.filter(({ isEmpty }) => !isEmpty) ?? [];
}

export function swatchesOf(nodes: Iterable<SceneNode>): ReadonlyMap<string, Swatch> {
  const colours = coloursOf([...nodes].flatMap(valuesOf).map(({ text }) => text));
  return new Map([...colours].map(([text, colour], shape) => [text, { colour, shape }]));
}

/** The CSS of a disc with these values: siblings share it like slices of a pie. */
export function swatchStyle(values: readonly SceneValue[], swatches: ReadonlyMap<string, Swatch>): string {
  const own = values.flatMap(({ text }) => swatches.get(text) ?? []);
  if (own.length === 0) return '';
  const slices = own.map(({ colour }, i) => `${colour} 0 ${(i + 1) / own.length}turn`);
  const corners = ['50%', '18%', '50% 50% 0', '0 50%'];
  return `background: conic-gradient(${slices.join(', ')}); border-radius: ${corners[(own[0]?.shape ?? 0) % corners.length]}`;
}
