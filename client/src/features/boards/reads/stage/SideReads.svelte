<script lang="ts">
  import { CHOICES } from '#shared/boards/reads/model.ts';
  import type { ReadsSide } from '#shared/boards/reads/sides.ts';
  import { t as readsText } from '../messages.ts';
  import { priceText, waitText } from '../texts.ts';
  import { t } from './messages.ts';

  /** One group's price above its two kinds of read. It fills its box. */
  const { side }: { readonly side: ReadsSide } = $props();

  const TONES = {
    refused: 'text-fail',
    unanswered: 'text-fail',
    oldPrices: 'text-info',
    waiting: 'text-info',
    answers: '',
  };
  /** The worst first. */
  const KINDS = ['refused', 'unanswered', 'oldPrices', 'waiting', 'answers'] as const;

  const { name, price, bidsBehind, lacksMajority, reads } = $derived(side);
  /** On a healthy network, every bid is on its way for a moment. */
  const lagTone = $derived(
    bidsBehind === 0 ? 'text-ok' : lacksMajority || bidsBehind > 1 ? 'text-fail' : 'text-soft',
  );
</script>

<section aria-label={name} data-side={name}>
  <div class="parts tabular">
    <div class="copy">
      <p class="text-soft">{t('copy')}</p>
      <b class="price">{price === null ? '–' : priceText(price)}</b>
      {#if price !== null}<b class={lagTone}>{t('behind', { bids: bidsBehind })}</b>{/if}
    </div>
    {#each CHOICES as choice (choice)}
      {const counts = $derived(reads[choice])}
      {const kinds = $derived(KINDS.filter((kind) => counts[kind] > 0))}
      <div class="reads" data-choice={choice}>
        <p class="title">
          <b>{readsText(`choice.${choice}`)}</b>
          {#if counts.medianMs !== null}
            <span class="text-soft">
              {t('waits', { wait: waitText(counts.medianMs) })}
            </span>
          {/if}
        </p>
        <p class={['counts', { several: kinds.length > 1 }]}>
          {#each kinds.length === 0 ? (['answers'] as const) : kinds as kind (kind)}
            <span class={TONES[kind]}>
              <b>{counts[kind]}</b>
              {kind === 'refused' || kind === 'unanswered'
                ? t(`count.${kind}`)
                : t(`count.${kind}`, { count: counts[kind] })}
            </span>
          {/each}
        </p>
      </div>
    {/each}
  </div>
</section>

<style>
  section {
    height: 100%;
    container-type: size;
  }
  .parts {
    display: grid;
    grid-template: minmax(0, 3fr) repeat(2, minmax(0, 2fr)) / minmax(0, 1fr);
    gap: 0.4em;
    height: 100%;
    font-size: min(5.4cqh, 6.6cqw);
  }
  .copy,
  .reads {
    display: grid;
    align-content: center;
    padding: 0 0.7em;
    border-radius: 0.55em;
    background: var(--surface);
    outline: 1px solid transparent;
  }
  .copy {
    text-align: center;
  }
  .price {
    font-size: var(--type-5xl);
    font-weight: 850;
    letter-spacing: -0.03em;
    line-height: 1.1;
  }
  .title,
  .counts {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.6em;
    align-items: baseline;
  }
  .title {
    justify-content: space-between;
  }
  .title b {
    font-size: var(--type-m);
  }
  .counts {
    font-size: var(--type-m);
    font-weight: 700;
  }
  .counts b {
    font-size: var(--type-3xl);
    font-weight: 850;
  }
  .several {
    font-size: var(--type-s);
  }
  .several b {
    font-size: var(--type-xl);
  }

  @container (aspect-ratio > 1.6) {
    .parts {
      grid-template: repeat(2, minmax(0, 1fr)) / minmax(0, 2fr) minmax(0, 3fr);
      font-size: min(9.5cqh, 3.8cqw);
    }
    .copy {
      grid-row: span 2;
    }
  }
</style>
