<script lang="ts">
  import type { Choice, Feature } from '#shared/boards/shop/design.ts';
  import { errorKindOfAnswer, type OwnErrand } from '#shared/boards/shop/errands.ts';
  import { CARD_COINS, PRODUCTS, PURCHASE_COINS, STARS_MAX, type Order } from '#shared/boards/shop/trip.ts';
  import FeatureTitle from '#client/src/features/boards/shop/FeatureTitle.svelte';
  import { t as shopText } from '#client/src/features/boards/shop/messages.ts';
  import { answerText } from '#client/src/features/boards/shop/receipt-text.ts';
  import ShopIcon from '#client/src/features/boards/shop/ShopIcon.svelte';
  import { formatList } from '#shared/text/lists.ts';
  import Icon from '#client/src/ui/Icon.svelte';
  import { check, minus, x } from '#client/src/ui/icons.ts';
  import { speak } from '#client/src/ui/narration.ts';
  import { guardTapsOnChange } from '#client/src/ui/tap-guard.svelte.ts';
  import { t } from './messages.ts';

  /** One errand: its buttons, and then the shop's answer in their place, so that nothing moves. */
  type Props = {
    readonly feature: Feature;
    readonly choice: Choice;
    readonly errand: OwnErrand | null;
    readonly isSending: boolean;
    readonly isOpen: boolean;
    /** The other nodes that hold the gift card. */
    readonly partners: readonly string[];
    readonly onorder: (order: Order) => void;
  };
  const { feature, choice, errand, isSending, isOpen, partners, onorder }: Props = $props();

  const ICONS = { ok: check, refused: minus, failed: x, unknown: x };

  const answer = $derived(isSending ? 'waiting' : errand?.answer);
  const told = $derived(
    errand === null || answer === undefined
      ? null
      : answerText(errand.order, answer, errand.value ?? 0, errorKindOfAnswer(errand)),
  );
  const spokenAnswer = $derived(answer === 'waiting' ? null : told);
  const title = $derived(
    t(`errand.${feature}`, {
      coins: CARD_COINS,
      count: partners.length,
      partners: formatList(partners, 'commas'),
    }),
  );
</script>

<li data-errand={feature}>
  <FeatureTitle {feature} {choice} text={title} />
  <div {@attach guardTapsOnChange(() => answer ?? '')} {@attach speak(spokenAnswer)}>
    {#if answer !== undefined}
      <p class={answer}>
        {#if answer !== 'waiting'}<Icon path={ICONS[answer]} />{/if}
        {told ?? shopText('answer.waiting')}
      </p>
      {#if errand?.canRetry === true && !isSending && isOpen}
        <button type="button" class="retry" onclick={() => onorder(errand.order)}>{t('retry')}</button>
      {/if}
    {:else if feature === 'review'}
      {#each { length: STARS_MAX }, i (i)}
        {const stars = $derived(i + 1)}
        <button
          type="button"
          disabled={!isOpen}
          aria-label={t('stars', { stars })}
          onclick={() => onorder({ feature, stars })}
        >
          {stars}<ShopIcon shape="star" />
        </button>
      {/each}
    {:else if feature === 'stock'}
      {#each PRODUCTS as product (product)}
        <button
          type="button"
          class="product"
          disabled={!isOpen}
          onclick={() => onorder({ feature, product })}
        >
          <ShopIcon shape={product} />{shopText(`product.${product}`)}
        </button>
      {/each}
    {:else}
      <button type="button" disabled={!isOpen} onclick={() => onorder({ feature })}>
        {t(`button.${feature}`, { coins: PURCHASE_COINS })}
      </button>
    {/if}
  </div>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 3px;
    padding: min(5px, 0.6vh) 8px;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--text-fit-s);
    line-height: 1.15;
  }
  div,
  p,
  button {
    display: flex;
    flex: 1 1 auto;
    gap: 4px;
    align-items: center;
    min-width: 0;
    min-height: 44px;
    font-weight: 650;
  }
  button {
    --icon-fill: var(--leader);
    justify-content: center;
    padding: 0 2px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-s);
    background: var(--ground);
  }
  button:disabled {
    --icon-fill: none;
    border-color: var(--line);
    color: var(--ink-faint);
  }
  .product {
    font-size: var(--type-s);
  }
  .retry {
    flex: none;
    padding: 0 12px;
  }
  p {
    gap: 8px;
  }
  .ok {
    color: var(--ok);
  }
  .waiting {
    color: var(--pending);
  }
  .failed,
  .unknown {
    color: var(--fail);
  }
  @media (max-width: 18rem) {
    div {
      flex-wrap: wrap;
    }
  }
</style>
