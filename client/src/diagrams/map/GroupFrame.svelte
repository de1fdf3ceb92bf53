<script lang="ts">
  import Crown from '@lucide/svelte/icons/crown';
  import { groupStyle } from '../../ui/groups.ts';
  import { boxStyle, type Box } from '../base/geometry.ts';
  import { groupLabel } from '../base/group-label.ts';
  import { describeGroup, letterOf } from './describe.ts';
  import { HEADER_HEIGHT } from './layout.ts';
  import { t } from './messages.ts';
  import type { MapGroup } from './model.ts';
  import ServiceMark from './ServiceMark.svelte';

  /** A group's box on the map. Its header says who leads in it, and whether it is served. */
  const { group, box }: { readonly group: MapGroup; readonly box: Box } = $props();

  /** In em: the widths that have room for the whole name, for the leader's, and for a reason on the same line. */
  const WIDTH = { name: 15, leader: 12.5, line: 21 };

  const { name, leaders, service, obstacle } = $derived(group);
  const reason = $derived(obstacle && t(`reason.${obstacle}`));
  const hasAllParts = $derived(reason !== null && leaders.length > 0);
  const isNamed = $derived(name.length > 2 || box.width >= (hasAllParts ? WIDTH.line : WIDTH.name));
  const isStacked = $derived(reason !== null && (hasAllParts || box.width < WIDTH.line));
</script>

<div
  class="frame"
  data-group={name === '' ? undefined : groupStyle(name).hue}
  data-frame={name}
  style={boxStyle(box)}
>
  <p class="unseen">{describeGroup(group)}</p>
  <div class="header" style:height="{HEADER_HEIGHT}em" aria-hidden="true">
    <b class="name truncate"><bdi>{isNamed ? groupLabel(name) : letterOf(name)}</bdi></b>
    {#if leaders.length > 0}
      <span class="leader" translate="no">
        <Crown
          size="1.1em"
        />{#if leaders.length > 1}×{leaders.length}{:else if box.width >= WIDTH.leader}{leaders[0]}{/if}
      </span>
    {/if}
    {#if service !== null}
      <span class={['service', service]} data-service={service}>
        <ServiceMark {service} />
        <span class={['words', { stacked: isStacked }]}
          ><b>{t(`service.${service}`)}</b>{#if reason !== null}<small>{reason}</small>{/if}</span
        >
      </span>
    {/if}
  </div>
</div>

<style>
  .frame {
    position: absolute;
    top: 0;
    left: 0;
    border-radius: 0.6em;
    background: var(--group-tint, var(--sunken));
  }
  .header,
  .leader,
  .service {
    display: flex;
    gap: 0.25em;
    align-items: center;
    white-space: nowrap;
  }
  .header {
    gap: 0.35em;
    padding-inline: 0.45em 0.2em;
    overflow: hidden;
  }
  .name {
    flex: none;
    max-width: 45%;
    color: var(--group-line, var(--ink));
    font-size: var(--type-m);
    font-weight: 850;
  }
  .leader {
    flex: none;
    padding: 0.15em 0.35em;
    border-radius: 0.4em;
    background: var(--leader);
    color: var(--on-leader);
    font-size: var(--type-xs);
    font-weight: 800;
  }
  .leader :global(svg) {
    fill: currentColor;
  }
  .service {
    min-width: 0;
    margin-left: auto;
    padding: 0.1em 0.6em 0.1em 0.2em;
    border-radius: 1em;
    color: var(--ok);
    font-size: var(--type-s);
  }
  .partly {
    color: var(--info);
  }
  .no {
    background: var(--fail);
    color: var(--surface);
  }
  .words {
    display: flex;
    gap: 0 0.4em;
    align-items: baseline;
    min-width: 0;
  }
  .stacked {
    display: grid;
    font-size: 0.86em;
    line-height: 1;
  }
  .words > * {
    overflow-x: clip;
    min-width: 0;
    text-overflow: ellipsis;
  }
  small {
    font-size: 0.85em;
    font-weight: 600;
  }
</style>
