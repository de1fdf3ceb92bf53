import type { Feature } from '#shared/boards/shop/design.ts';
import type { Product } from '#shared/boards/shop/trip.ts';

export type Shape = Feature | Product | 'star' | 'shopper';

/** Outlines on a field of 24 by 24, which can also be filled. Emoji would need a font that many projectors' PCs lack. */
export const SHAPES: Readonly<Record<Shape, string>> = {
  price: 'M3 3h9l10 10-9 9L3 12zM8 8h.01',
  review: 'M3 4h18v13H11l-5 4v-4H3zM8 8.5h8M8 12.5h5',
  stock: 'M3 8l3-5h12l3 5v13H3zM3 8h18M10 12h4',
  card: 'M2 5h20v14H2zM8 5v14M2 11h20M8 11 5 8M8 11l3-3',
  lamp: 'M8 2h8l4 11H4zM12 13v6M7 22v-3h10v3z',
  console:
    'M6 7h12q3 0 3.5 4l.5 7q0 3-3 3l-4-4H9l-4 4q-3 0-3-3l.5-7Q3 7 6 7zM6 12h4M8 10v4M15 13h.01M18 11h.01',
  headphones: 'M3 14h5v8H3zM16 14h5v8h-5zM3 14v-2a9 9 0 0 1 18 0v2-2a9 9 0 0 0-18 0z',
  star: 'm12 2 3.1 6.3 6.9 1-5 4.9 1.2 6.8-6.2-3.2L5.8 21 7 14.2 2 9.3l6.9-1z',
  shopper: 'M8 7a4 4 0 1 0 8 0 4 4 0 1 0-8 0M4 22v-2a6 6 0 0 1 6-6h4a6 6 0 0 1 6 6v2z',
};
