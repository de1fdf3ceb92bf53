<script lang="ts">
  import type { Product } from '#shared/boards/shop/trip.ts';
  import { t } from './messages.ts';
  import Pictogram from './Pictogram.svelte';

  /** A shelf for each product. What was sold leaves an outline, and what was oversold stands beyond its end. */
  type Shelf = {
    readonly product: Product;
    readonly stock: number;
    readonly sold: number;
    readonly oversold: number;
    readonly label: string;
  };
  const { shelves, symbolsMax }: { readonly shelves: readonly Shelf[]; readonly symbolsMax: number } =
    $props();

  const capacity = $derived(Math.max(...shelves.map(({ stock, oversold }) => stock + oversold)));
</script>

<ul>
  {#each shelves as { product, stock, sold, oversold, label } (product)}
    <li>
      <Pictogram
        shape={product}
        groups={[
          { count: stock - (sold - oversold), state: 'plain' },
          { count: sold - oversold, state: 'gone' },
          { count: oversold, state: 'harmed' },
        ]}
        rowsMax={1}
        columnsMax={symbolsMax}
        {capacity}
        hasShelf
      />
      <b class={['tabular', { 'text-fail': oversold > 0 }]}>
        <span class="unseen">{t(`product.${product}`)}</span>
        {label}
      </b>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template: repeat(3, minmax(0, 1fr)) / minmax(0, 1fr) auto;
    gap: 0.1em 0.4em;
    align-items: center;
    height: 100%;
    min-height: 0;
  }
  li {
    display: contents;
  }
  b {
    font-size: var(--type-s);
    white-space: nowrap;
  }
</style>
