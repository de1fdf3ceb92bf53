<script lang="ts">
  import { distance, heading } from '../base/geometry.ts';
  import type { Cable } from './cable.ts';
  import LinkMark from './LinkMark.svelte';
  import { isHealthy, type MapLink } from './model.ts';

  /** One cable, for an SVG whose unit is the em. `size`: the radius of its mark. */
  type Props = {
    readonly cable: Cable;
    readonly link: MapLink;
    readonly size: number;
    readonly isMarked: boolean;
  };
  const { cable, link, size, isMarked }: Props = $props();

  /** In radii of the mark: half of the gap in a broken cable, an arrow's head, and how far a cable runs under a group. */
  const [BREAK, HEAD, OVERSHOOT] = [1.1, 1.05, 0.3];

  const { from, to, mark } = $derived(cable);
  const { ahead } = $derived(heading(from, to));
  const [start, end] = $derived([-distance(from, mark) / size, distance(mark, to) / size]);
  const { state } = $derived(link);
  const first = $derived(start + (state === 'backward' ? HEAD : -OVERSHOOT));
  const last = $derived(end - (state === 'forward' ? HEAD : -OVERSHOOT));
  const whole = $derived(`M${first} 0H${last}`);
  const broken = $derived(`M${first} 0H${-BREAK}M${BREAK} 0H${last}`);
</script>

<g
  class={[state, { faulty: state !== 'up', poor: state === 'up' && !isHealthy(link), lossy: link.loss > 0 }]}
  transform="translate({mark.x} {mark.y}) rotate({(Math.atan2(ahead.y, ahead.x) * 180) /
  Math.PI}) scale({size})"
  data-link="{link.a} {link.b}"
  data-state={state}
>
  {#if state === 'partly'}
    <path class="strand" d={broken} transform="translate(0 -0.2)" />
    <path class="strand intact" d={whole} transform="translate(0 0.14)" />
  {:else}
    <path class="line" d={state === 'cut' ? broken : whole} />
  {/if}
  {#if state === 'forward'}<path class="head" d="M{end} 0l{-HEAD} -0.55v1.1Z" />{/if}
  {#if state === 'backward'}<path class="head" d="M{start} 0l{HEAD} -0.55v1.1Z" />{/if}
  {#if isMarked}<LinkMark {state} />{/if}
</g>

<style>
  g {
    color: var(--cable);
  }
  .poor {
    color: var(--info);
  }
  .faulty {
    color: var(--fail);
  }
  .line {
    stroke: currentColor;
    stroke-width: 0.36;
  }
  .flapping .line {
    stroke-dasharray: 0.75 0.45;
  }
  .poor.lossy .line {
    stroke-dasharray: 0 0.62;
    stroke-linecap: round;
  }
  .strand {
    stroke: currentColor;
    stroke-width: 0.14;
  }
  .intact {
    stroke: var(--cable);
    stroke-width: 0.26;
  }
  .head {
    fill: currentColor;
  }
</style>
