<script lang="ts">
  import { HARM_KINDS, type ShopComparison } from '../../../../../shared/boards/shop/costs.ts';
  import { FEATURES, type Design } from '../../../../../shared/boards/shop/design.ts';
  import type { ShopResult } from '../../../../../shared/boards/shop/receipts.ts';
  import {
    CARD_COINS,
    LIST_PRICE,
    PURCHASE_COINS,
    SALE_PRICE,
  } from '../../../../../shared/boards/shop/trip.ts';
  import Sentence from '../../../ui/Sentence.svelte';
  import FeatureTitle from './FeatureTitle.svelte';
  import { t } from './messages.ts';
  import Pictogram from './Pictogram.svelte';
  import PriceTag from './PriceTag.svelte';
  import Shelves from './Shelves.svelte';

  /** What was true of each feature, once both sides' answers are put together. */
  type Props = {
    readonly result: ShopResult;
    readonly design: Design;
    readonly comparison: ShopComparison | null;
    readonly isWide?: boolean;
  };
  const { result, design, comparison, isWide = false }: Props = $props();

  const { totals, overdrawnCards } = $derived(result);
  /** Every other payment was the only one from its card. */
  const soundCards = $derived(
    totals.card.confirmed - (totals.card.anomalies + CARD_COINS * overdrawnCards) / PURCHASE_COINS,
  );
  const shelves = $derived(
    result.products.map((shelf) => ({ ...shelf, left: shelf.stock, label: t('result.sold', shelf) })),
  );
</script>

<ul class={{ isWide }}>
  {#each FEATURES as feature (feature)}
    {@const total = totals[feature]}
    {@const { anomalies, errors, confirmed } = total}
    {@const tone = anomalies + errors === 0 ? 'ok' : feature === 'review' && errors === 0 ? 'info' : 'fail'}
    <li class={tone}>
      <div class="text">
        <p class="name"><FeatureTitle {feature} choice={design[feature]} /></p>
        {#each HARM_KINDS.filter((kind) => total[kind] > 0).reverse() as kind (kind)}
          {@const anyway = Math.min(
            total[kind],
            comparison?.[feature][design[feature]].withoutCut[kind] ?? 0,
          )}
          <p class="harm">
            <Sentence parts={t.parts(`harm.${kind === 'errors' ? kind : feature}`, { count: total[kind] })} />
          </p>
          {#if anyway > 0}<p>{t('harm.anyway', { count: anyway })}</p>{/if}
        {/each}
        {#if total.tookEffect > 0}<p>{t('result.tookEffect', { count: total.tookEffect })}</p>{/if}
        {#if total.errands === 0}
          <p>{t('result.unused')}</p>
        {:else if anomalies === 0}
          <p class="text-ok text-strong">{t('result.true')}</p>
        {:else if errors === 0}
          <p class="text-ok text-strong">{t('result.served')}</p>
        {/if}
      </div>
      <div class="picture">
        {#if feature === 'price'}
          <div class="tags">
            {#if anomalies > 0}<p>{t('receipt.told')}<PriceTag price={LIST_PRICE} isStale /></p>{/if}
            <p>{t('receipt.truth')}<PriceTag price={result.hasPriceDropped ? SALE_PRICE : LIST_PRICE} /></p>
          </div>
        {:else if feature === 'stock'}
          <Shelves {shelves} />
        {:else if feature === 'review'}
          <Pictogram
            shape="review"
            groups={[
              { count: anomalies, state: 'late' },
              { count: confirmed - anomalies, state: 'plain' },
            ]}
            rowsMax={4}
            columnsMax={8}
            capacity={8}
          />
        {:else}
          <Pictogram
            shape="card"
            groups={[
              { count: overdrawnCards, state: 'harmed' },
              { count: soundCards, state: 'plain', coins: CARD_COINS - PURCHASE_COINS },
            ]}
            rowsMax={4}
            columnsMax={5}
            capacity={4}
          />
        {/if}
        {#if errors > 0}
          <Pictogram
            shape="shopper"
            groups={[{ count: errors, state: 'harmed' }]}
            rowsMax={1}
            columnsMax={12}
          />
        {/if}
      </div>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 22em), 1fr));
    gap: 0.4em;
    line-height: 1.15;
  }
  .isWide {
    grid-template: 1fr 1fr / 1fr 1fr;
  }
  li {
    --tone: var(--fail);
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    gap: 0.5em;
    padding: 0.5em 0.6em;
    border: 1px solid var(--line);
    border-left: 0.35em solid var(--tone);
    border-radius: 0.5em;
    background: var(--surface);
  }
  .ok {
    --tone: var(--ok);
  }
  .info {
    --tone: var(--info);
  }
  .text {
    display: grid;
    gap: 0.3em;
    align-content: start;
  }
  .harm {
    color: var(--tone);
    font-weight: 700;
  }
  .isWide .name,
  .isWide .harm {
    font-size: var(--type-m);
  }
  .isWide .harm :global(strong) {
    display: block;
    font-size: var(--type-4xl);
    font-weight: 850;
    line-height: 1;
  }
  .picture {
    display: grid;
    grid-auto-rows: 2em;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.3em;
    align-self: center;
    height: 6.5em;
  }
  .isWide .picture {
    height: 10.5em;
  }
  .tags {
    display: flex;
    gap: 0.5em;
    align-items: center;
    font-size: 0.7em;
  }
  .isWide .tags {
    font-size: 1em;
  }
  .tags p {
    display: grid;
    gap: 0.2em;
    font-weight: 700;
    text-align: center;
  }
</style>
