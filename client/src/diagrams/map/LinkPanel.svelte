<script lang="ts">
  import type { LinkControls, LinkTool } from './controls.ts';
  import LinkTools from './LinkTools.svelte';
  import { t } from './messages.ts';
  import type { MapView } from './model.ts';
  import { RING_WIDTH } from './ring.ts';
  import SmallMap from './SmallMap.svelte';

  /** The tools for links, in a side column. Without `ontap`, it only shows the links. */
  type Props = {
    readonly map: MapView;
    readonly ontap: LinkControls['ontap'] | undefined;
    /** False where the picture beside it has the links. */
    readonly showsMap?: boolean;
    tool: LinkTool;
  };
  let { map, ontap, showsMap = true, tool = $bindable() }: Props = $props();
</script>

{#if map.groups.length > 1}
  <div class="panel" data-map>
    {#if showsMap}<div style:font-size="min({100 / RING_WIDTH}cqw, {map.groups.length > 4 ? 1.1 : 1}rem)">
        <SmallMap {map} controls={ontap && { tool, ontap }} />
      </div>{/if}
    {#if ontap !== undefined}
      <p class="text-xs text-soft">{t(`hint.${tool}`)}</p>
      <LinkTools bind:tool />
    {/if}
  </div>
{/if}

<style>
  .panel {
    display: grid;
    gap: var(--space-1);
    justify-items: center;
    padding-bottom: var(--space-2);
    border-bottom: 1px solid var(--line);
    container-type: inline-size;
    text-align: center;
  }
</style>
