<script lang="ts">
  import { boxStyle, moved, type Size } from '../base/geometry.ts';
  import CableLine from './CableLine.svelte';
  import type { LinkControls } from './controls.ts';
  import { describeLink, qualityTexts, stateLabel } from './describe.ts';
  import type { Cable } from './cable.ts';
  import LinkButton from './LinkButton.svelte';
  import { isHealthy, linkBetween, type MapView } from './model.ts';

  /** The cables of a map, with their labels and controls. Lengths are in em. */
  type Props = {
    readonly map: MapView;
    readonly cables: readonly Cable[];
    readonly size: Size;
    /** The radius of a mark. */
    readonly markSize: number;
    /** There is no room to name each fault. */
    readonly isCrowded?: boolean;
    /** A zigzag between two groups marks the cut already. */
    readonly isTorn?: boolean;
    readonly controls: LinkControls | undefined;
  };
  const { map, cables, size, markSize, isCrowded = false, isTorn = false, controls }: Props = $props();

  const drawn = $derived(
    cables.flatMap((cable) => {
      const link = linkBetween(map, cable.a, cable.b);
      return link === undefined ? [] : [{ cable, link, key: `${link.a} ${link.b}` }];
    }),
  );
  /** Where cables cross, a fault lies on top. */
  const layers = $derived([
    drawn.filter(({ link }) => link.state === 'up'),
    drawn.filter(({ link }) => link.state !== 'up'),
  ]);
  const diameter = $derived(2.3 * markSize);

  function labelStyle({ mark, labelSide }: Cable, isOnMark: boolean): string {
    const side = isOnMark ? { x: 0, y: 0 } : labelSide;
    const { x, y } = moved(mark, side, (side.x !== 0 && side.y !== 0 ? 1.4 : 1.15) * markSize);
    return `translate: calc(${x}em + ${50 * (side.x - 1)}%) calc(${y}em + ${50 * (side.y - 1)}%)`;
  }
</script>

{#each layers as layer, i (i)}
  <svg
    viewBox="0 0 {size.width} {size.height}"
    style:width="{size.width}em"
    style:height="{size.height}em"
    aria-hidden="true"
  >
    {#each layer as { cable, link, key } (key)}
      <CableLine {cable} {link} size={markSize} isMarked={!isTorn} />
    {/each}
  </svg>
{/each}
{#each drawn as { cable, link, key } (key)}
  {const state = $derived(isCrowded || link.state === 'cut' ? null : stateLabel(link))}
  {const texts = $derived([state ?? [], qualityTexts(link, isCrowded && controls !== undefined)].flat())}
  {#if texts.length > 0}
    <div
      class="label"
      style={labelStyle(cable, link.state === 'up' && controls === undefined)}
      aria-hidden="true"
    >
      <b class={{ faulty: state !== null, small: isCrowded || texts.length > 1 }}>
        {#each texts as text (text)}<span>{text}</span>{/each}
      </b>
    </div>
  {/if}
  {#if controls !== undefined}
    <div class="control" style={boxStyle({ ...cable.mark, width: diameter, height: diameter })}>
      <LinkButton {link} {controls} />
    </div>
  {/if}
  {#if !isHealthy(link)}<p class="unseen" aria-hidden={controls !== undefined}>{describeLink(link)}</p>{/if}
{/each}

<style>
  svg,
  div {
    position: absolute;
    top: 0;
    left: 0;
    max-width: none;
    overflow: visible;
    pointer-events: none;
  }
  .label,
  .control {
    z-index: 4;
  }
  .label {
    display: grid;
    width: max-content;
  }
  b {
    display: grid;
    padding: 0.05em 0.35em;
    border-radius: 0.5em;
    background: var(--info-tint);
    color: var(--info);
    font-size: var(--type-s);
    font-weight: 800;
    line-height: 1.15;
    text-align: center;
  }
  .faulty {
    background: var(--fail-tint);
    color: var(--fail);
  }
  .small {
    font-size: 0.72em;
  }
</style>
