<script lang="ts">
  import type { LinkControls } from './controls.ts';
  import { describeLink } from './describe.ts';
  import GroupDisc from './GroupDisc.svelte';
  import LinkButton from './LinkButton.svelte';
  import LinkMark from './LinkMark.svelte';
  import { isHealthy, linkBetween, type MapView } from './model.ts';
  import { RING_WIDTH } from './ring.ts';

  /** Too many groups for a ring. They stand on a diagonal, and each link is where a column meets a row. */
  const { map, controls }: { readonly map: MapView; readonly controls: LinkControls | undefined } = $props();

  /** In em of its own text. */
  const CELL = 2.9;
</script>

<div class="grid" style:font-size="{RING_WIDTH / CELL / map.groups.length}em" style:--cell="{CELL}em">
  {#each map.groups as group, row (group.name)}
    {#each map.groups.slice(0, row) as other, column (other.name)}
      {const link = $derived(linkBetween(map, column, row))}
      {#if link !== undefined}
        <div
          class={['cell link', { poor: link.state === 'up' && !isHealthy(link) }]}
          style:grid-area="{row + 1} / {column + 1}"
        >
          <svg viewBox="-1.3 -1.3 2.6 2.6" aria-hidden="true">
            {#if link.state === 'up'}
              <path d="M-0.8 0H0.8" />
            {:else}
              <g transform={link.state === 'backward' ? 'rotate(90)' : undefined}>
                <LinkMark state={link.state} />
              </g>
            {/if}
          </svg>
          {#if controls !== undefined}
            <LinkButton {link} {controls} />
          {:else if !isHealthy(link)}
            <p class="unseen">{describeLink(link)}</p>
          {/if}
        </div>
      {/if}
    {/each}
    <div class="cell" style:grid-area="{row + 1} / {row + 1}"><GroupDisc {group} isLeft={false} /></div>
  {/each}
</div>

<style>
  .grid {
    display: grid;
    grid-auto-columns: var(--cell);
    grid-auto-rows: var(--cell);
  }
  .cell {
    position: relative;
    margin: 0.25em;
  }
  .link {
    border-radius: 0.5em;
    background: var(--sunken);
  }
  path {
    stroke: var(--line-strong);
    stroke-linecap: round;
    stroke-width: 0.3;
  }
  .poor path {
    stroke: var(--info);
    stroke-dasharray: 0 0.53;
  }
</style>
