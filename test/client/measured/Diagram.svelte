<script lang="ts">
  import { onMount } from 'svelte';
  import { groupsOf } from '#client/src/diagrams/status/groups.ts';
  import { Bars } from '#client/src/diagrams/spacetime/bars.ts';
  import { CHUNK_MS, type Chunk } from '#client/src/diagrams/spacetime/chunk.ts';
  import { Collector } from '#client/src/diagrams/spacetime/collector.ts';
  import { readPalette } from '#client/src/diagrams/spacetime/palette.ts';
  import { paint } from '#client/src/diagrams/spacetime/paint.ts';
  import { rowsOf } from '#client/src/diagrams/spacetime/rows.ts';
  import { sceneOf } from '#client/src/diagrams/spacetime/scene.ts';
  import { World } from '#shared/sim/world.ts';
  import { gossip, silent } from './gossip.ts';

  /** A diagram of 100,000 events whose window moves on in every frame. `window.measure(ms)` counts. */
  const EVENTS = 100_000;
  const NODES = 20;
  /** The first frames work out what later ones only lay side by side. */
  const WARM_FRAMES = 3;
  const [WIDTH, HEIGHT] = [1280, 720];
  const span = Number(new URLSearchParams(location.search).get('diagram'));
  const nodes = Array.from({ length: NODES }, (_, i) => `n${i + 1}`);
  const groups = { A: nodes.filter((_, i) => i % 2 === 0), B: nodes.filter((_, i) => i % 2 === 1) };
  const world = new World({
    protocol: gossip,
    driver: silent,
    knobs: {},
    nodes,
    groups,
    network: { delay: 20, jitter: 30 },
    seed: 1,
  });
  const collector = new Collector(world).attach();
  const chunks: Chunk[] = [];
  let events = 0;
  while (events < EVENTS) {
    if (chunks.length === 60)
      world.apply({ kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false });
    if (chunks.length === 200) world.apply({ kind: 'heal', between: null });
    world.advance(world.now + CHUNK_MS);
    const chunk = collector.take();
    chunks.push(chunk);
    events += chunk.events;
  }
  const end = world.now;
  const length = span === 0 ? end : span;
  const rows = rowsOf(groupsOf(groups, nodes), nodes, new Set(), new Set(), HEIGHT);
  const bars = new Bars([], nodes);

  type Measure = { inWindow: number; arrows: number; fps: number; median: number; high: number };
  type Measuring = { measure?: (ms: number) => Promise<Measure & { events: number }> };

  let canvas: HTMLCanvasElement;
  onMount(() => {
    (window as unknown as Measuring).measure = async (ms) => ({ events, ...(await move(ms)) });
  });

  function move(ms: number): Promise<Measure> {
    const context = canvas.getContext('2d')!;
    const palette = readPalette(canvas);
    const costs: number[] = [];
    let [inWindow, arrows, from, warm] = [0, 0, 0, 0];
    return new Promise((resolve) => {
      let start = performance.now();
      requestAnimationFrame(function frame(now) {
        const before = performance.now();
        from = (from + length / 240) % Math.max(1, end - length);
        const view = { from, until: from + length };
        const first = Math.floor(from / CHUNK_MS);
        const seen = chunks.slice(first, Math.ceil(view.until / CHUNK_MS) + 1);
        const scene = sceneOf({ chunks: seen, bars, rows, view, width: WIDTH, end, delay: 20 });
        paint(context, scene, {
          palette,
          emphasis: { kind: 'none' },
          chosen: null,
          top: 0,
          height: HEIGHT,
          labelOf: () => '',
        });
        // Painting is only noted down; a pixel read back has it done.
        context.getImageData(0, 0, 1, 1);
        if (warm < WARM_FRAMES) {
          warm++;
          start = now;
          return requestAnimationFrame(frame);
        }
        costs.push(performance.now() - before);
        inWindow += 2 * scene.messages;
        arrows += scene.tiles.reduce((sum, tile) => sum + tile.arrows.length, 0);
        if (now - start < ms) return requestAnimationFrame(frame);
        const sorted = [...costs].sort((a, b) => a - b);
        return resolve({
          inWindow: inWindow / costs.length,
          arrows: arrows / costs.length,
          fps: (costs.length * 1000) / (now - start),
          median: sorted[sorted.length >> 1] ?? 0,
          high: sorted[Math.floor(sorted.length * 0.99)] ?? 0,
        });
      });
    });
  }
</script>

<canvas bind:this={canvas} width={WIDTH} height={HEIGHT}></canvas>
