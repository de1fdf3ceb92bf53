<script lang="ts">
  import { HARM_KINDS, type DesignHarms } from '#shared/boards/shop/costs.ts';
  import { FEATURES, type Design } from '#shared/boards/shop/design.ts';
  import type { ShopResult } from '#shared/boards/shop/receipts.ts';
  import { CARD_COINS, LIST_PRICE, PURCHASE_COINS, SALE_PRICE } from '#shared/boards/shop/trip.ts';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import FeatureTitle from './FeatureTitle.svelte';
  import { t } from './messages.ts';
  import { errorCounts } from './receipt-text.ts';
  import { t as resultText } from './reveal/messages.ts';
  import Pictogram from './Pictogram.svelte';
  import PriceTag from './PriceTag.svelte';
  import Shelves from './Shelves.svelte';

  /** What was true of each feature, once both sides' answers are put together. */
  type Props = {
    readonly result: ShopResult;
    readonly design: Design;
    readonly comparison: DesignHarms | null;
    readonly isWide?: boolean;
  };
  const { result, design, comparison, isWide = false }: Props = $props();

  const { totals, overdrawnCards } = $derived(result);
  /** Every other payment was the only one from its card. */
  const soundCards = $derived(
    totals.card.confirmed - (totals.card.anomalies + CARD_COINS * overdrawnCards) / PURCHASE_COINS,
  );
  /** In a large class, a product can be oversold on one shelf and left over on another. */
  const shelves = $derived(
    result.products.map((shelf) => ({
      ...shelf,
      label: resultText(
        shelf.oversold > Math.max(0, shelf.sold - shelf.stock) ? 'result.excess' : 'result.sold',
        shelf,
      ),
    })),
  );
</script>

<ul class={{ isWide }}>
  {#each FEATURES as feature (feature)}
    {const total = $derived(totals[feature])}
    {const { anomalies, errors, confirmed, retried = 0 } = $derived(total)}
    {const isMild = $derived(errors === 0 && (feature === 'review' || anomalies === 0))}
    {const tone = $derived(anomalies + errors + retried === 0 ? 'ok' : isMild ? 'info' : 'fail')}
    <li class={tone}>
      <div class="line">
        <p class="name"><FeatureTitle {feature} choice={design[feature]} /></p>
        {#if total.errands === 0}
          <p>{resultText('result.unused')}</p>
        {:else if anomalies === 0 || errors === 0}
          <p class="text-ok text-strong">{resultText(anomalies === 0 ? 'result.true' : 'result.served')}</p>
        {/if}
      </div>
      <div class="line">
        {#each HARM_KINDS.filter((kind) => total[kind] > 0).reverse() as kind (kind)}
          {const anyway = $derived(
            Math.min(total[kind], comparison?.[feature][design[feature]]?.withoutCut[kind] ?? 0),
          )}
          {#if kind === 'errors'}
            {#each errorCounts(total) as { kind: errorKind, parts } (errorKind)}
              <p class="harm"><Sentence {parts} /></p>
            {/each}
          {:else}
            <p class="harm"><Sentence parts={t.parts(`harm.${feature}`, { count: anomalies })} /></p>
          {/if}
          {#if anyway > 0}<p>{t('harm.anyway', { count: anyway })}</p>{/if}
        {/each}
        {#if feature === 'card' && overdrawnCards > 0}
          <p>{resultText('result.cardsReused', { count: overdrawnCards, coins: CARD_COINS })}</p>
        {/if}
        {#if retried > 0}
          <p><Sentence parts={t.parts('harm.retried', { count: retried })} /></p>
        {/if}
        {#if total.tookEffect > 0}<p>{resultText('result.tookEffect', { count: total.tookEffect })}</p>{/if}
      </div>
      <div class="picture">
        {#if feature === 'price'}
          <div class="tags">
            {#if anomalies > 0}
              <p>{t('receipt.told')}<PriceTag price={LIST_PRICE} isStale /></p>
            {/if}
            <p>
              {anomalies > 0 ? t('receipt.truth') : ''}<PriceTag
                price={result.hasPriceDropped ? SALE_PRICE : LIST_PRICE}
              />
            </p>
          </div>
        {:else if feature === 'stock'}
          <Shelves {shelves} symbolsMax={12} />
        {:else if feature === 'review'}
          <Pictogram
            shape="review"
            groups={[
              { count: anomalies, state: 'late' },
              { count: confirmed - anomalies, state: 'plain' },
            ]}
            rowsMax={3}
            columnsMax={10}
            capacity={8}
          />
        {:else}
          <Pictogram
            shape="card"
            groups={[
              { count: overdrawnCards, state: 'harmed' },
              { count: soundCards, state: 'plain', coins: CARD_COINS - PURCHASE_COINS },
            ]}
            rowsMax={3}
            columnsMax={7}
            capacity={4}
          />
        {/if}
        {#if errors > 0}
          <Pictogram
            shape="shopper"
            groups={[{ count: errors, state: 'harmed' }]}
            rowsMax={4}
            columnsMax={4}
            capacity={4}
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
  li {
    --tone: var(--fail);
    display: grid;
    grid-template: auto auto 1fr / minmax(0, 1fr);
    gap: 0.15em;
    padding: 0.35em 0.6em;
    border-left: 0.35em solid var(--tone);
    border-radius: 0.5em;
    background: var(--surface);
  }
  .isWide {
    grid-template: 1fr 1fr / 1fr 1fr;
  }
  .ok {
    --tone: var(--ok);
  }
  .info {
    --tone: var(--info);
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.6em;
    align-items: baseline;
    justify-content: space-between;
  }
  .name {
    align-self: center;
  }
  .harm {
    color: var(--tone);
    font-size: var(--type-l);
    font-weight: 750;
  }
  .isWide .harm :global(strong) {
    font-size: var(--type-2xl);
    font-weight: 850;
    line-height: 1;
  }
  .picture {
    display: grid;
    grid-auto-columns: 30%;
    grid-auto-flow: column;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.8em;
    align-self: center;
    height: 5em;
  }
  .isWide .picture {
    height: 7.4em;
  }
  .tags {
    display: flex;
    gap: 1em;
    align-items: center;
    font-size: var(--type-s);
  }
  .isWide .tags {
    font-size: var(--type-l);
  }
  .tags p {
    display: grid;
    font-weight: 700;
    text-align: center;
  }
</style>
