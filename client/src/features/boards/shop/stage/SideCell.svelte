<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Feature } from '#shared/boards/shop/design.ts';
  import type { ShopSide } from '#shared/boards/shop/sides.ts';
  import { CARD_COINS, LIST_PRICE } from '#shared/boards/shop/trip.ts';
  import Sentence from '../../../../ui/Sentence.svelte';
  import { t as shopText } from '../messages.ts';
  import type { SymbolGroup } from '../pictogram.ts';
  import Pictogram from '../Pictogram.svelte';
  import PriceTag from '../PriceTag.svelte';
  import Shelves from '../Shelves.svelte';
  import ShopIcon from '../ShopIcon.svelte';
  import { t } from './messages.ts';

  /** One feature in one group: its copy, and what its shoppers were told. */
  type Props = {
    readonly side: ShopSide;
    readonly feature: Feature;
    /** A CP feature without a majority. */
    readonly isBlocked: boolean;
    readonly showsAnswers: boolean;
    /** The most reviews on any side. */
    readonly reviewsMax: number;
    readonly title: Snippet;
  };
  const { side, feature, isBlocked, showsAnswers, reviewsMax, title }: Props = $props();

  const CARDS = { rowsMax: 3, columnsMax: 6 };

  const { confirmed, refused, errors, waiting } = $derived(side.errands[feature]);
  const reviews = $derived(side.reviews.reduce((sum, count) => sum + count, 0));
  const stars = $derived(side.reviews.reduce((sum, count, i) => sum + count * (i + 1), 0));
  /** While each card has a symbol of its own, it has the same place on every side. */
  const cards = $derived.by((): SymbolGroup[] => {
    if (side.cards.length <= CARDS.rowsMax * CARDS.columnsMax)
      return side.cards.map(({ left }) => ({ count: 1, state: 'plain', coins: left }));
    return Array.from({ length: CARD_COINS + 1 }, (_, coins) => ({
      count: side.cards.filter(({ left }) => left === coins).length,
      state: 'plain',
      coins,
    }));
  });
</script>

<div class={['cell', { isBlocked }]}>
  <div class="heading">{@render title()}</div>
  <div class={['copy', { isLabelled: feature === 'price' || feature === 'review' }]}>
    {#if feature === 'price'}
      <span class="lamp"><ShopIcon shape="lamp" /></span><PriceTag price={side.price} before={LIST_PRICE} />
    {:else if feature === 'review'}
      <b class="tabular"
        ><ShopIcon shape="star" />
        {reviews === 0 ? '–' : t('stars', { stars: Math.round((10 * stars) / reviews) / 10 })}</b
      >
      <Pictogram
        shape="review"
        groups={[{ count: reviews, state: 'plain' }]}
        rowsMax={3}
        columnsMax={6}
        capacity={Math.max(8, reviewsMax)}
      />
    {:else if feature === 'stock'}
      <Shelves
        symbolsMax={5}
        shelves={side.products.map((shelf) => ({ ...shelf, oversold: 0, label: t('left', shelf) }))}
      />
    {:else}
      <Pictogram shape="card" groups={cards} {...CARDS} />
    {/if}
  </div>
  {#if showsAnswers}
    <ul class="tabular">
      {#if confirmed > 0}<li>
          <Sentence parts={t.parts(`confirmed.${feature}`, { count: confirmed })} />
        </li>{/if}
      {#if refused > 0}
        <li>
          <Sentence parts={t.parts(feature === 'stock' ? 'soldOut' : 'declined', { count: refused })} />
        </li>
      {/if}
      {#if errors > 0}<li class="text-fail">
          <Sentence parts={shopText.parts('harm.errors', { count: errors })} />
        </li>{/if}
      {#if waiting > 0}<li class="text-info">
          <Sentence parts={t.parts('waiting', { count: waiting })} />
        </li>{/if}
    </ul>
  {/if}
</div>

<style>
  .cell {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) 7.2em;
    gap: 0.1em 0.4em;
    padding: 0.2em 0.4em 0.25em;
    overflow: hidden;
    border: 0.12em solid transparent;
    border-radius: 0.5em;
    background: var(--surface);
  }
  .heading {
    display: flex;
    grid-column: 1 / -1;
    gap: 0.6em;
    align-items: center;
    justify-content: space-between;
    overflow: hidden;
    white-space: nowrap;
  }
  .isBlocked {
    border: 0.12em dashed var(--fail);
    background: var(--fail-tint);
  }
  .isBlocked .copy {
    filter: grayscale(1);
  }
  .isLabelled {
    display: grid;
    grid-template: minmax(0, 1fr) / auto minmax(0, 1fr);
    gap: 0.4em;
    place-items: center start;
  }
  .lamp {
    color: var(--group-line, var(--ink));
    font-size: var(--type-3xl);
  }
  b {
    --icon-fill: var(--leader);
    min-width: 3.2em;
    white-space: nowrap;
  }
  ul {
    display: flex;
    flex-direction: column;
    justify-content: center;
    font-size: var(--type-s);
    text-align: end;
    font-weight: 600;
    line-height: 1;
  }
  ul :global(strong) {
    font-size: var(--type-m);
    font-weight: 850;
  }
</style>
