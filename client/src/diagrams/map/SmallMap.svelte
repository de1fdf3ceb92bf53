<script lang="ts">
  import { boxStyle } from '../base/geometry.ts';
  import type { LinkControls } from './controls.ts';
  import { captionOf } from './describe.ts';
  import GroupDisc from './GroupDisc.svelte';
  import Links from './Links.svelte';
  import { t } from './messages.ts';
  import type { MapView } from './model.ts';
  import PairGrid from './PairGrid.svelte';
  import { arrangeRing, RING_MAX, RING_WIDTH } from './ring.ts';
  import ServiceMark from './ServiceMark.svelte';

  /**
   * The map without a board: a disc for each group. It is 17em wide, so its parent's font size scales it. It takes plain
   * data, so that it depends on no page's state.
   */
  type Props = {
    readonly map: MapView;
    readonly controls?: LinkControls | undefined;
    /** Lists the faulty links, and explains the discs' badges. */
    readonly isCaptioned?: boolean;
  };
  const { map, controls, isCaptioned = false }: Props = $props();

  /** More pairs of one kind are only drawn. */
  const LISTED_MAX = 10;

  const count = $derived(map.groups.length);
  const ring = $derived(count > RING_MAX ? null : arrangeRing(count));
  const services = $derived(
    (['yes', 'partly', 'no'] as const).filter((service) =>
      map.groups.some((group) => group.service === service),
    ),
  );
</script>

<div class="small-map" role="group" aria-label={t('title')} style:width="{RING_WIDTH}em" data-small-map>
  {#if ring === null}
    <PairGrid {map} {controls} />
  {:else}
    {const diameter = $derived(2 * ring.radius)}
    <div class="ring" style:height="{ring.height}em">
      <Links
        {map}
        cables={ring.cables}
        size={ring}
        markSize={count > 4 ? 0.72 : 0.95}
        isCrowded={count > 3}
        {controls}
      />
      {#each map.groups as group, i (group.name)}
        {const { x, y } = $derived(ring.discs[i] ?? { x: 0, y: 0 })}
        <div class="disc" style={boxStyle({ x, y, width: diameter, height: diameter })}>
          <GroupDisc {group} isLeft={x < RING_WIDTH / 2 - 1} />
        </div>
      {/each}
    </div>
  {/if}
  {#if isCaptioned}
    <div class="caption" aria-hidden="true">
      {#each count > 3 ? captionOf(map.links) : [] as { kind, pairs } (kind)}
        <p class={kind === 'poor' ? 'text-info' : 'text-fail'}>
          {t(`caption.${kind}`)}
          {#each pairs.slice(0, LISTED_MAX) as pair, i (i)}<b translate="no">{pair}</b>{/each}
          {pairs.length > LISTED_MAX ? '…' : ''}
        </p>
      {/each}
      <p class="legend text-soft">
        {#each services as service (service)}
          <span><ServiceMark {service} />{t(`service.${service}`)}</span>
        {/each}
      </p>
    </div>
  {/if}
</div>

<style>
  .small-map {
    color: var(--ink);
    line-height: 1.15;
  }
  .ring {
    position: relative;
    isolation: isolate;
  }
  .disc {
    position: absolute;
    top: 0;
    left: 0;
  }
  .caption {
    display: grid;
    gap: 0.15em;
    padding-top: 0.5em;
    font-weight: 600;
  }
  p,
  span {
    display: flex;
    gap: 0 0.55em;
    align-items: center;
    justify-content: center;
  }
  p {
    flex-wrap: wrap;
  }
  b {
    font-weight: 850;
  }
  .legend {
    column-gap: 1em;
    font-size: var(--type-xs);
  }
  span {
    gap: 0.25em;
  }
</style>
