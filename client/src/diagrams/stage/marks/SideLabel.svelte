<script lang="ts">
  import type { Meter, SceneNode, SceneValue } from '../../../../../shared/scene/model.ts';
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import MeterView from '../parts/MeterView.svelte';
  import NoteLine from '../parts/NoteLine.svelte';
  import ValueChip from '../parts/ValueChip.svelte';
  import { stageWords as words } from '../words.ts';
  import { swatchesOf, swatchStyle, valuesOf } from './crowd-values.ts';

  /** What one side of a partition can do, and the values that `nodes` hold. */
  type Props = {
    readonly meter: Meter | null;
    readonly nodes: readonly NodeId[];
    readonly cards: ReadonlyMap<NodeId, SceneNode>;
  };
  const { meter, nodes, cards }: Props = $props();

  const VALUES_MAX = 3;
  const swatches = $derived(swatchesOf(nodes.length === 0 ? [] : cards.values()));
  const held = $derived.by(() => {
    const all = nodes.flatMap((node) => cards.get(node) ?? []).flatMap(valuesOf);
    const countOf = ({ text }: SceneValue): number => all.filter((value) => value.text === text).length;
    return all
      .filter((value, i) => all.findIndex(({ text }) => text === value.text) === i)
      .map((value) => ({ value, count: countOf(value) }))
      .sort((a, b) => b.count - a.count);
  });
</script>

<div class="side" data-side>
  {#if held.length > 0}
    <div class="values">
      {#each held.slice(0, VALUES_MAX) as { value, count } (value.text)}
        <span class="value"
          ><i style={swatchStyle([value], swatches)}></i>{words.times(count)}<ValueChip {value} /></span
        >
      {/each}
      {#if held.length > VALUES_MAX}{words.moreValues(held.length - VALUES_MAX)}{/if}
    </div>
  {/if}
  {#if meter !== null && nodes.length === 0}<MeterView {meter} isInline />{:else if meter !== null}<NoteLine
      note={meter}
    />{/if}
</div>

<style>
  .side {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1em 0.7em;
    align-items: center;
    justify-content: center;
    max-width: 21em;
  }
  .values,
  .value {
    display: flex;
    gap: 0.1em 0.7em;
    align-items: center;
    justify-content: center;
  }
  .values {
    flex-wrap: wrap;
  }
  .value {
    gap: 0.25em;
    font-weight: 600;
  }
  i {
    width: 1em;
    height: 1em;
  }
</style>
