<script lang="ts">
  import { onMount } from 'svelte';
  import LiveStage from '#client/src/diagrams/stage/live/LiveStage.svelte';
  import { everyFrame, UPDATE_EVERY_MS, WORK_MS } from '#client/src/ui/frames.ts';
  import type { Command } from '#shared/engine/command.ts';
  import { createSimulation } from '#shared/engine/engines.ts';
  import { Trace } from '#shared/scene/message-sequence/trace.ts';
  import { compileScript } from '#shared/simulate/compile.ts';

  /**
   * The wall's stage for a partitioned cluster, which is simulated on the same page and gets two writes a second.
   * `window.measure(ms)` counts frames.
   */
  const WRITE_EVERY_MS = 500;
  const ELECTED_BY_MS = 5000;
  const COLOURS = ['red', 'green', 'blue', 'gold'];
  const SLICE_MS = 4;
  const query = new URLSearchParams(location.search);
  const count = Number(query.get('nodes'));
  const nodes = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const groups = { A: nodes.slice(0, count * 0.4), B: nodes.slice(count * 0.4) };
  const script = { seed: 1, system: query.get('system') ?? '', nodes: count, groups, steps: [], until: 0 };
  const simulation = createSimulation(compileScript(script).header);
  const apply = (command: Command): void => {
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
  };
  apply({ kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false });
  simulation.advance(ELECTED_BY_MS);
  const trace = Trace.attach(simulation);
  let revision = $state(0);

  type Measure = { fps: number; arrows: number; slowest: number; pace: number };
  type Measuring = { measure?: (ms: number) => Promise<Measure> };

  onMount(() => {
    const start = performance.now();
    let writes = 0;
    (window as unknown as Measuring).measure = countFrames;
    return everyFrame((now) => {
      // The first frame may have begun before the component was mounted.
      const elapsed = Math.max(0, Math.floor(now - start));
      // As on the wall, a simulation that is too slow falls behind instead of holding up the frame.
      const deadline = performance.now() + WORK_MS;
      while (simulation.now < ELECTED_BY_MS + elapsed && performance.now() < deadline)
        simulation.advance(simulation.now + SLICE_MS);
      for (; writes * WRITE_EVERY_MS < simulation.now - ELECTED_BY_MS; writes++) {
        const value = COLOURS[writes % COLOURS.length] ?? '';
        apply({
          kind: 'operate',
          node: `n${((writes * 7) % count) + 1}`,
          operation: { kind: 'write', key: 'colour', value },
        });
      }
      revision = Math.floor(elapsed / UPDATE_EVERY_MS);
    });
  });

  function countFrames(ms: number): Promise<Measure> {
    return new Promise((resolve) => {
      const start = performance.now();
      const from = simulation.now;
      let [last, frames, slowest, arrows] = [start, 0, 0, 0];
      const stop = everyFrame((now) => {
        frames++;
        slowest = Math.max(slowest, now - last);
        last = now;
        arrows += document.querySelectorAll('[data-trail]').length;
        if (now - start < ms) return;
        stop();
        resolve({
          fps: (frames * 1000) / (now - start),
          arrows: arrows / frames,
          slowest,
          pace: (simulation.now - from) / (now - start),
        });
      });
    });
  }
</script>

<div><LiveStage {simulation} {trace} {revision} /></div>

<style>
  div {
    width: 100vw;
    height: 70vh;
    font-size: 24px;
    background: var(--ground);
  }
</style>
