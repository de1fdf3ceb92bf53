<script lang="ts">
  import QrCode from '#client/src/ui/QrCode.svelte';
  import Fitted from './Fitted.svelte';
  import { typedAddress, type JoinDetails } from './join-details.ts';
  import { t } from './messages.ts';

  /** How to join, as a card that fills its box. In a wide box the QR code stands beside the room code. */
  const { join }: { readonly join: JoinDetails } = $props();
</script>

<div class="box">
  <div class="card">
    <div class="qr-cell">
      {#if join.url !== ''}
        <div class="qr">
          <QrCode text={join.url} label={t('qr', { url: join.url })} />
        </div>
      {/if}
    </div>
    <Fitted>
      <div class="typed">
        <p class={['label', { new: join.isNewAddress }]}>
          {join.isNewAddress ? t('newAddress') : t(join.isLocked ? 'returnAt' : 'joinAt')}
        </p>
        <p translate="no" class="address">{typedAddress(join.url)}</p>
        <p class="label">{t('roomCode')}</p>
        <p translate="no" class="code">{join.code}</p>
      </div>
    </Fitted>
  </div>
</div>

<style>
  .box {
    container-type: size;
  }
  .card {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 5fr) minmax(0, 7fr);
    gap: 0.8em;
    height: 100%;
    padding: 0.8em;
    border: 1px solid var(--line);
    border-radius: 0.75em;
    background: var(--surface);
  }
  .qr-cell {
    display: grid;
    place-items: center;
    container-type: size;
  }
  .qr {
    width: 100cqmin;
  }
  .typed {
    align-self: center;
  }
  .label {
    color: var(--ink-faint);
    font-size: var(--type-l);
    font-weight: 550;
  }
  .new {
    color: var(--accent);
    font-weight: 750;
  }
  .address {
    margin-bottom: 0.6em;
    color: var(--ink-soft);
    font-size: var(--type-3xl);
    font-weight: 650;
    letter-spacing: -0.02em;
    line-height: 1.2;
  }
  .code {
    font-size: 5.6em;
    font-weight: 800;
    letter-spacing: -0.01em;
    line-height: 1.21;
    white-space: nowrap;
  }
  @container (max-aspect-ratio: 5 / 4) {
    .card {
      grid-template: minmax(0, 1fr) 6.7em / minmax(0, 1fr);
      gap: 0;
      padding: 0.4em 0.8em;
      text-align: center;
    }
    .label:not(.new) {
      display: none;
    }
    .address {
      margin: 0;
      font-size: var(--type-xl);
    }
    .code {
      font-size: var(--type-5xl);
    }
  }
</style>
