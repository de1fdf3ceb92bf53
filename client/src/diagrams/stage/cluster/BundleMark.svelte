<script lang="ts">
  import { clusterWords as words } from './words.ts';
  import type { BundleView } from './bundles.ts';
  import Glyph from './Glyph.svelte';
  import { alongTube, directionOf, pathOf, type Tube } from './route.ts';

  /** All links between two groups as one tube: a gap where it is cut, an arrow where it is one-way. */
  type Props = {
    readonly bundle: BundleView;
    readonly tube: Tube;
    readonly textMin: number;
    readonly faint: boolean;
    /** Among many bundles each is thinner. */
    readonly slim: boolean;
  };
  let { bundle, tube, textMin, faint, slim }: Props = $props();

  /** The share of its length at which a cut tube ends. */
  const GAP_FROM = 0.34;
  const width = $derived(Math.min(30, 10 + 3 * Math.log2(1 + bundle.links / 2)) * (slim ? 0.6 : 1));
  const isCut = $derived(bundle.state === 'cut');
  const pieces = $derived(isCut ? [pathAlong(0, GAP_FROM), pathAlong(1 - GAP_FROM, 1)] : [pathAlong(0, 1)]);
  const middle = $derived(alongTube(tube, 0.5));
  const direction = $derived(directionOf(tube, 0.5));
  const angle = $derived((Math.atan2(direction.y, direction.x) * 180) / Math.PI);
  const isOneWay = $derived(bundle.state === 'one-way-ab' || bundle.state === 'one-way-ba');
  const parts = $derived.by(() => {
    const said: string[] = [];
    if (isCut) said.push(words.cut);
    else if (isOneWay) said.push(words.oneWayShort);
    else if (bundle.state === 'partly') said.push(words.openLinks(bundle.open, bundle.links));
    if (!isCut && bundle.slowBy > 0) said.push(words.slowBy(bundle.slowBy));
    if (!isCut && bundle.loss > 0) said.push(words.lossy(bundle.loss));
    if (bundle.waiting > 0) said.push(words.wait(bundle.waiting));
    return said;
  });
  /** Words stand beside a steep tube and below a flat one; scissors opposite: lost messages end in the gap. */
  const normal = $derived(
    direction.x < 0 ? { x: direction.y, y: -direction.x } : { x: -direction.y, y: direction.x },
  );
  const off = $derived(width / 2 + textMin * (isCut ? 1.1 : 0.85));
  const anchor = $derived(Math.abs(normal.x) < 0.3 ? 'middle' : normal.x > 0 ? 'start' : 'end');
  /** The label in several lines where one is too long to stand between the regions: nodes would hide its ends. */
  const lines = $derived.by(() => {
    const whole = parts.join(' · ');
    const room = Math.hypot(tube.to.x - tube.from.x, tube.to.y - tube.from.y);
    return anchor === 'middle' && whole.length * textMin * 0.62 > room ? parts : [whole];
  });
  const icon = $derived(Math.max(textMin * 0.62, 10));
  /** Opposite the word of a tube that goes around a region is that region: the scissors stand before the word. */
  const goesAround = $derived.by(() => {
    const { from, bend, to } = tube;
    const away = Math.hypot(bend.x - (from.x + to.x) / 2, bend.y - (from.y + to.y) / 2);
    return anchor === 'middle' && away > textMin;
  });
  const word = $derived({
    x: middle.x + normal.x * off + (isCut && goesAround ? textMin * 0.7 : 0),
    y: middle.y + normal.y * off,
  });
  const scissors = $derived(
    goesAround
      ? { x: word.x - textMin * 2, y: word.y }
      : { x: middle.x - normal.x * off, y: middle.y - normal.y * off },
  );

  function pathAlong(from: number, to: number): string {
    return pathOf((t) => alongTube(tube, t), from, to, 32);
  }
</script>

<g class={['tube', bundle.state, { lossy: bundle.loss > 0, slow: bundle.slowBy > 0, faint }]}>
  {#each pieces as piece, index (index)}
    <path class="wall" d={piece} stroke-width={width} />
    <path class="inside" d={piece} stroke-width={width - 6} />
  {/each}
  {#if bundle.slowBy > 0 || bundle.loss > 0}
    {#each pieces as piece, index (index)}<path class="quality" d={piece} stroke-width={width - 10} />{/each}
  {/if}
  {#if isCut}
    <g class="sign">
      <Glyph name="scissors" x={scissors.x} y={scissors.y} size={icon} turn={angle + 90} />
    </g>
  {:else if isOneWay}
    <g class="arrows">
      {#each [0.3, 0.5, 0.7] as t (t)}
        {@const spot = alongTube(tube, t)}
        <Glyph
          name="chevron"
          x={spot.x}
          y={spot.y}
          size={width * 0.5}
          turn={bundle.state === 'one-way-ab' ? angle : angle + 180}
        />
      {/each}
    </g>
  {/if}
  {#if parts.length > 0}
    <text y={word.y} font-size={textMin} text-anchor={anchor}>
      {#each lines as line, index (line)}
        <tspan x={word.x} dy={index === 0 ? '0.36em' : `${normal.y < 0 ? -1.2 : 1.2}em`}>{line}</tspan>
      {/each}
    </text>
  {/if}
</g>

<style>
  path {
    fill: none;
  }
  .wall {
    stroke: var(--ink-faint);
  }
  .inside {
    stroke: var(--surface);
  }
  .quality {
    stroke: var(--info);
    stroke-dasharray: 3 9;
  }
  .slow .quality {
    stroke-dasharray: 12 14;
    opacity: 0.45;
  }
  .lossy .quality {
    stroke-dasharray: 3 9;
    opacity: 0.8;
  }
  .cut .wall {
    stroke: var(--fail);
    stroke-dasharray: 9 6;
  }
  .partly .wall {
    stroke-dasharray: 16 5;
    stroke: var(--fail);
  }
  .one-way-ab .wall,
  .one-way-ba .wall {
    stroke: var(--fail);
  }
  .faint {
    opacity: 0.35;
  }
  .sign {
    color: var(--fail);
  }
  .arrows {
    color: var(--ink);
  }
  text {
    fill: var(--info);
    font-weight: 800;
    paint-order: stroke;
    stroke: var(--ground);
    stroke-width: 5;
    stroke-linejoin: round;
  }
  .cut text,
  .partly text,
  .one-way-ab text,
  .one-way-ba text {
    fill: var(--fail);
  }
</style>
