<script lang="ts">
  import type { NodeValues } from '../../diagrams/stage/cluster/node-values.ts';
  import GroupShape from '../../ui/GroupShape.svelte';
  import { groupStyle } from '../../ui/groups.ts';
  import type { SideGroup } from './side-groups.ts';
  import SideValues from './SideValues.svelte';
  import { abilityOf, TONES } from './write-availability.ts';
  import { wallWords as words } from './words.ts';

  /** What each part of a cluster can do and holds, beside another cluster: the value and a sign, in few words. */
  type Props = { readonly sideGroups: readonly SideGroup[]; readonly nodeValues: NodeValues };
  let { sideGroups, nodeValues }: Props = $props();
</script>

<ul translate="no">
  {#each sideGroups as sideGroup (`${sideGroup.groups.join(' ')} ${sideGroup.nodes[0] ?? ''}`)}
    {@const ability = sideGroup.side === null ? 'cannot' : abilityOf(sideGroup.side)}
    {@const [group = ''] = sideGroup.groups}
    <li
      aria-label={`${sideGroup.name}: ${words.short[ability]}`}
      data-group={group === '' ? undefined : groupStyle(group).hue}
    >
      <p>
        {#if group !== ''}<GroupShape {group} />{/if}
        <b class={TONES[ability]} aria-hidden="true">{words.signs[ability]}</b>
      </p>
      <SideValues {nodeValues} nodes={sideGroup.nodes} services={sideGroup.side?.keys ?? {}} />
    </li>
  {/each}
</ul>

<style>
  ul {
    --scale: 0.5;
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 1vh;
  }
  li {
    display: flex;
    align-items: center;
    gap: 1.2vh;
    min-width: 0;
    min-height: 7.4vh;
    padding: 0.5vh 1vh;
    overflow: hidden;
    border: 0.3vh solid var(--group, var(--line-strong));
    border-radius: 1.2vh;
    background: var(--group-tint, var(--surface));
  }
  p {
    display: flex;
    align-items: center;
    gap: 0.5vh;
    font-size: 3.6vh;
  }
  p > :global(svg) {
    width: 1.1em;
    height: 1.1em;
  }
  .ok {
    color: var(--ok);
  }
  .fail {
    color: var(--fail);
  }
  .info {
    color: var(--info);
  }
</style>
