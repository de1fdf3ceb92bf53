<script lang="ts">
  import type { NodeValues } from '../../diagrams/stage/cluster/node-values.ts';
  import GroupShape from '../../ui/GroupShape.svelte';
  import { groupLook } from '../../ui/groups.ts';
  import type { Bloc } from './blocs.ts';
  import SideValues from './SideValues.svelte';
  import { abilityOf, TONES } from './write-availability.ts';
  import { wallWords as words } from './words.ts';

  /** What each part of a cluster can do and holds, beside another cluster: the value and a sign, in few words. */
  type Props = { readonly blocs: readonly Bloc[]; readonly nodeValues: NodeValues };
  let { blocs, nodeValues }: Props = $props();
</script>

<ul translate="no">
  {#each blocs as bloc (`${bloc.groups.join(' ')} ${bloc.nodes[0] ?? ''}`)}
    {@const ability = bloc.side === null ? 'cannot' : abilityOf(bloc.side)}
    {@const [group = ''] = bloc.groups}
    <li
      aria-label={`${bloc.name}: ${words.short[ability]}`}
      data-group={group === '' ? undefined : groupLook(group).hue}
    >
      <p>
        {#if group !== ''}<GroupShape {group} />{/if}
        <b class={TONES[ability]} aria-hidden="true">{words.signs[ability]}</b>
      </p>
      <SideValues {nodeValues} nodes={bloc.nodes} services={bloc.side?.keys ?? {}} />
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
