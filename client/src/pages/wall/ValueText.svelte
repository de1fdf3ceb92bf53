<script lang="ts">
  import type { ShownValue } from '../../diagrams/stage/cluster/node-values.ts';

  /** One value: a square in its colour, and its text or items. */
  let { value }: { readonly value: ShownValue } = $props();

  /** The latest ones; those before them are counted. */
  const ITEMS_MAX = 4;
  const items = $derived(value.items ?? []);
  const more = $derived(Math.max(0, items.length - ITEMS_MAX));
</script>

<span class={['value', { blank: value.colour === null, long: value.text.length > 9 }]}>
  <i style:background={value.colour}></i>
  {#if items.length > 0}
    <span
      >{#if more > 0}<em>+{more}</em>{/if}
      {items.slice(-ITEMS_MAX).join(', ')}</span
    >
  {:else}
    <span>{value.text}</span>
  {/if}
</span>

<style>
  .value {
    display: inline-flex;
    align-items: baseline;
    gap: 0.22em;
    min-width: 0;
  }
  .long {
    font-size: 0.62em;
  }
  .value > span {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    overflow-wrap: anywhere;
  }
  i {
    flex: none;
    align-self: center;
    width: 0.86em;
    height: 0.86em;
    border: 0.06em solid var(--ink);
    border-radius: 0.2em;
  }
  .blank {
    color: var(--ink-soft);
    font-weight: 600;
  }
  .blank i {
    border-style: dashed;
    border-color: var(--line-strong);
  }
  em {
    color: var(--ink-soft);
    font-style: normal;
  }
</style>
