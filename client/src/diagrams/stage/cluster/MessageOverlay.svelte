<script lang="ts">
  import type { Layout } from './layout.ts';
  import { paint, readPalette } from './paint.ts';
  import type { Routes } from './routes.ts';
  import type { InFlight } from './in-flight.ts';

  /**
   * Messages in flight, on a canvas of their own above the picture: the only thing that is drawn anew in
   * every frame. It reads them directly; were it reactive, 300 moving messages would stop the page.
   */
  type Props = { readonly inFlight: InFlight; readonly layout: Layout; readonly routes: Routes };
  let { inFlight, layout, routes }: Props = $props();

  let canvas: HTMLCanvasElement | undefined = $state();
  /** More pixels than this cost more than they show. */
  const DENSITY_MAX = 2;

  $effect(() => {
    const context = canvas?.getContext('2d');
    if (!canvas || !context) return;
    const density = Math.min(devicePixelRatio, DENSITY_MAX);
    canvas.width = Math.round(layout.width * density);
    canvas.height = Math.round(layout.height * density);
    context.scale(density, density);
    context.lineJoin = 'round';
    const size = Math.max(3.5, Math.min(9, layout.radius * 0.24));
    const reduced = matchMedia('(prefers-reduced-motion: reduce)');
    let palette = readPalette(canvas);
    const themes = new MutationObserver(() => {
      if (canvas) palette = readPalette(canvas);
    });
    themes.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] });
    let painted = false;
    let frame = requestAnimationFrame(function draw() {
      frame = requestAnimationFrame(draw);
      const ghosts = inFlight.ghosts;
      if (ghosts.length === 0 && !painted) return;
      context.clearRect(0, 0, layout.width, layout.height);
      paint(
        context,
        ghosts,
        inFlight.now,
        (ghost) => routes.between(ghost.from, ghost.to),
        palette,
        size,
        reduced.matches,
      );
      painted = ghosts.length > 0;
    });
    return () => {
      cancelAnimationFrame(frame);
      themes.disconnect();
    };
  });
</script>

<canvas bind:this={canvas} aria-hidden="true"></canvas>

<style>
  canvas {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    pointer-events: none;
  }
</style>
