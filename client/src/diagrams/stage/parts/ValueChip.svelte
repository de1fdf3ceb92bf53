<script lang="ts">
  import type { SceneValue } from '../../../../../shared/scene/model.ts';
  import { namedColour } from './value-colours.ts';

  const { value }: { readonly value: Pick<SceneValue, 'text' | 'items' | 'isEmpty'> } = $props();

  const colour = $derived(namedColour(value.text));
  /** Short items share a line; messages get one each. */
  const isStacked = $derived(value.items?.some((item) => item.includes(' ')) === true);

  function inkOn(fill: string): string {
    const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((at) => parseInt(fill.slice(at, at + 2), 16));
    return 0.299 * red + 0.587 * green + 0.114 * blue > 135 ? '#000000' : '#ffffff';
  }
</script>

{#key value.text}
  <span
    class="chip"
    class:empty={value.isEmpty}
    style:background-color={colour}
    style:color={colour === undefined ? undefined : inkOn(colour)}
  >
    {#if isStacked}
      {#each value.items ?? [] as item, i (i)}<span class="item">{item}</span>{/each}
    {:else}
      {value.text}
    {/if}
  </span>
{/key}

<style>
  .chip {
    display: inline-block;
    padding: 0.08em 0.4em;
    border: 0.05em solid var(--line-strong);
    border-radius: 0.35em;
    background-color: var(--sunken);
    color: var(--ink);
    font-weight: 700;
    animation: flip var(--move) ease-out;
  }
  .empty {
    border-style: dashed;
    background-color: transparent;
    color: var(--ink-faint);
    font-weight: 500;
  }
  .item {
    display: block;
  }
  .item + .item {
    border-top: 0.05em solid var(--line-strong);
  }
  @keyframes flip {
    from {
      transform: rotateX(90deg);
    }
  }
</style>
