<script lang="ts">
  import type { Meter, SceneNode, SceneValue } from '../../../../../shared/scene/model.ts';
  import type { NodeId } from '../../../../../shared/sim/operation.ts';
  import MeterView from '../parts/MeterView.svelte';
  import NoteLine from '../parts/NoteLine.svelte';
  import ValueChip from '../parts/ValueChip.svelte';
  import { stageWords as words } from '../words.ts';
  import { swatchesOf, swatchStyle } from './crowd-values.ts';

  /** What one side of a partition can do, and the values that `nodes` hold. */
  type Props = {
    readonly meter: Meter | null;
    readonly nodes: readonly NodeId[];
    readonly cards: ReadonlyMap<NodeId, SceneNode>;
  };
  const { meter, nodes, cards }: Props = $props();

  const VALUES_MAX = 3;
  const swatches = $derived(swatchesOf(nodes.length === 0 ? [] : cards.values()));
  const keys = $derived.by(() => {
    const holdings = nodes.flatMap((node) => cards.get(node)?.holdings ?? []);
    return [...new Set(holdings.map(({ key }) => key))].flatMap((key) => {
      const copies = holdings.filter((holding) => holding.key === key);
      const values = counted(copies.flatMap((copy) => copy.values.filter(({ isEmpty }) => !isEmpty)));
      return values.length === 0
        ? []
        : [{ key, label: copies.find(({ label }) => label !== null)?.label, values }];
    });
  });

  /** The most common first. */
  function counted(all: readonly SceneValue[]): { value: SceneValue; count: number }[] {
    return all
      .filter((value, i) => all.findIndex(({ text }) => text === value.text) === i)
      .map((value) => ({ value, count: all.filter(({ text }) => text === value.text).length }))
      .sort((a, b) => b.count - a.count);
  }
</script>

<div class="side" data-side>
  {#each keys as { key, label, values } (key)}
    <div class="values">
      {label}
      {#each values.slice(0, VALUES_MAX) as { value, count } (value.text)}
        <span class="value">
          {#if keys.length === 1}<i style={swatchStyle([value], swatches)}></i>{/if}
          {#if keys.length === 1 || values.length > 1}{words.times(count)}{/if}
          <span class:large={keys.length === 1 && value.items === null}><ValueChip {value} /></span>
        </span>
      {/each}
      {#if values.length > VALUES_MAX}{words.moreValues(values.length - VALUES_MAX)}{/if}
    </div>
  {/each}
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
  .large {
    font-size: 1.5em;
  }
  i {
    width: 1em;
    height: 1em;
  }
</style>
