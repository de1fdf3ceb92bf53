import type { Snippet } from 'svelte';
import { layOut } from './lay-out.ts';
import { loadPageStyles } from './page-styles.ts';
import { rasterize } from './rasterize.ts';

/*
 * The image has the page's own markup and stylesheets. Libraries for this job copy each element's computed style instead,
 * which loses the rules for shapes inside an SVG, such as a partition's zigzag.
 */

/** Images are made in turn, because each keeps the whole page still. A button adds no second one while it waits. */
let previous: Promise<unknown> = Promise.resolve();

/** Draws a picture at the size of a wall, and returns it as a PNG. It rejects if there is no picture by then. */
export function renderImage(picture: () => Snippet | null, context: Map<unknown, unknown>): Promise<Blob> {
  const image = previous.then(async () => {
    const { linked, embedded } = await loadPageStyles();
    return rasterize(await layOut(picture, context, linked), embedded);
  });
  previous = image.catch(() => undefined);
  return image;
}
