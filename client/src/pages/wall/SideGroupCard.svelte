<script lang="ts">
  import type { NodeId } from '../../../../shared/sim/operation.ts';
  import type { NodeValues } from '../../diagrams/stage/cluster/node-values.ts';
  import GroupShape from '../../ui/GroupShape.svelte';
  import { groupStyle } from '../../ui/groups.ts';
  import type { RequestLine } from './request-lines.ts';
  import RequestLines from './RequestLines.svelte';
  import type { SideGroup } from './side-groups.ts';
  import SideValues from './SideValues.svelte';
  import Live from './Live.svelte';
  import { abilityOf, TONES } from './write-availability.ts';
  import { wallWords as words } from './words.ts';

  /** A part of the cluster: whether it can write, what it holds, and what became of what was asked there. */
  type Props = {
    /** Running nodes that take themselves for the leader, whether anybody follows or not. */
    readonly leaders: readonly NodeId[];
    readonly sideGroup: SideGroup;
    readonly nodeValues: NodeValues | null;
    readonly requests: readonly RequestLine[];
    readonly names: Readonly<Record<NodeId, string>>;
  };
  let { sideGroup, nodeValues, requests, names, leaders }: Props = $props();

  const GROUPS_MAX = 3;
  const ability = $derived(sideGroup.side === null ? 'cannot' : abilityOf(sideGroup.side));
  const believer = $derived(
    sideGroup.side?.leader === null ? leaders.find((node) => sideGroup.nodes.includes(node)) : undefined,
  );
  const groups = $derived(sideGroup.groups.filter((group) => group !== '').slice(0, GROUPS_MAX));
</script>

<section
  class={ability.replace(' ', '-')}
  aria-label={sideGroup.name}
  data-group={groups.length === 1 ? groupStyle(groups[0] ?? '').hue : undefined}
>
  <h2>
    {#each groups as group (group)}<GroupShape {group} letter={false} />{/each}
    <span class="name" translate="no"
      >{sideGroup.name}{#if believer !== undefined}<small>{words.believes(believer)}</small>{/if}</span
    >
    <span class={['can', TONES[ability]]}
      ><i aria-hidden="true">{words.signs[ability]}</i> <Live text={words.short[ability]} /></span
    >
  </h2>
  {#if nodeValues !== null && sideGroup.nodes.length > 0}<SideValues
      {nodeValues}
      nodes={sideGroup.nodes}
      services={sideGroup.side?.keys ?? {}}
    />{/if}
  {#if requests.length > 0}<RequestLines lines={requests} {names} />{/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 0.8vh;
    min-width: 0;
    min-height: 0;
    padding: 1.1vh 1.6vh;
    overflow: hidden;
    border: 0.5vh solid var(--group, var(--line-strong));
    border-radius: 2.4vh;
    background: linear-gradient(var(--group-tint, var(--surface)), var(--surface) 45%);
  }
  .cannot {
    border-style: dashed;
  }
  h2 {
    display: flex;
    flex: none;
    align-items: center;
    gap: 0.35em;
    font-size: 3.7vh;
    line-height: 1.15;
    white-space: nowrap;
  }
  .name {
    flex: 1 1 0;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  h2 > :global(svg) {
    width: 1.1em;
    height: 1.1em;
  }
  small {
    margin-left: 0.6em;
    font-size: var(--wall-small);
    font-weight: 650;
  }
  .can {
    flex: none;
  }
  i {
    font-style: normal;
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
