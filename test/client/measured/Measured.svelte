<script lang="ts">
  import { onMount } from 'svelte';
  import Cluster from '../../../client/src/diagrams/stage/cluster/Cluster.svelte';
  import { networkViewOf, type Run } from '../../../client/src/diagrams/status/network-view.ts';
  import { InFlight } from '../../../client/src/diagrams/stage/cluster/in-flight.ts';
  import { World } from '../../../shared/sim/world.ts';
  import { gossip, silent, UNDER_WAY } from './gossip.ts';

  /**
   * The picture as a class of 300 would see it: the run is replayed, the picture drawn anew ten times a
   * second, and 300 messages move. `window.measure(ms)` counts frames.
   */
  const NODES = 300;
  const query = new URLSearchParams(location.search);
  const count = Number(query.get('nodes') ?? NODES);
  const nodes = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const groups = { A: nodes.filter((_, i) => i % 3 === 0), B: nodes.filter((_, i) => i % 3 === 1) };
  const rest = nodes.filter((_, i) => i % 3 === 2);
  const network = { delay: UNDER_WAY - 50, jitter: 100 };
  const world = new World({
    protocol: gossip,
    driver: silent,
    knobs: {},
    nodes,
    groups: { ...groups, C: rest },
    network,
    seed: 1,
  });
  const run = {
    world,
    header: { id: 'measured', nodes, network },
    class: { seats: {} },
  } as unknown as Run;

  const inFlight = new InFlight();
  inFlight.reset(world, 1);
  world.observe = inFlight.observe;
  world.apply({ kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false });
  let networkView = $state.raw(networkViewOf(run));

  type Measure = { fps: number; messages: number; slowest: number };
  type Measuring = { measure?: (ms: number) => Promise<Measure> };

  onMount(() => {
    let last = performance.now();
    let shown = 0;
    let frames = 0;
    const follow = (now: number): void => {
      requestAnimationFrame(follow);
      // The first frame may have begun before the component was mounted.
      shown += Math.max(0, Math.min(100, now - last));
      last = now;
      world.advance(Math.floor(shown));
      inFlight.advance(shown, 1);
      if (frames++ % 6 === 0) networkView = networkViewOf(run, networkView);
    };
    requestAnimationFrame(follow);
    (window as unknown as Measuring).measure = (ms) => countFrames(ms, inFlight);
  });

  function countFrames(ms: number, moving: InFlight): Promise<Measure> {
    return new Promise((resolve) => {
      const start = performance.now();
      let [last, counted, slowest, messages] = [start, 0, 0, 0];
      requestAnimationFrame(function frame(now) {
        counted++;
        slowest = Math.max(slowest, now - last);
        last = now;
        messages += moving.ghosts.length;
        if (now - start < ms) requestAnimationFrame(frame);
        else resolve({ fps: (counted * 1000) / (now - start), messages: messages / counted, slowest });
      });
    });
  }
</script>

<div><Cluster {networkView} {inFlight} textMin={20} /></div>

<style>
  div {
    width: 100vw;
    height: 100vh;
    background: var(--ground);
  }
</style>
