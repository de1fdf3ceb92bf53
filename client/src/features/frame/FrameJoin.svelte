<script lang="ts">
  import QrCode from '#client/src/ui/QrCode.svelte';
  import Fitted from './Fitted.svelte';
  import { typedAddress, type JoinDetails } from './join-details.ts';
  import { t } from './messages.ts';

  /** How latecomers join, in the frame's corner. */
  const { join }: { readonly join: JoinDetails } = $props();
</script>

<div class="corner">
  <Fitted>
    <div class="typed">
      <p class="address">
        {#if join.isLocked}
          {t('locked')}
        {:else}
          {#if join.isNewAddress}<b>{t('newAddress')}</b>{/if}
          <span translate="no">{typedAddress(join.url)}</span>
        {/if}
      </p>
      <p class="code" translate="no">{join.code}</p>
    </div>
  </Fitted>
  {#if join.url !== '' && !join.isLocked}
    <div class="qr">
      <QrCode text={join.url} label={t('qr', { url: join.url })} />
    </div>
  {/if}
</div>

<style>
  .corner {
    display: grid;
    grid-template: minmax(0, 1fr) / fit-content(12em) auto;
    gap: 0.45em;
    height: 100%;
    max-height: 3.5em;
  }
  .typed {
    align-self: center;
    text-align: end;
  }
  .address {
    color: var(--ink-soft);
    font-size: var(--type-s);
    font-weight: 550;
    line-height: 1.2;
  }
  b {
    padding: 0 0.4em;
    border-radius: 0.3em;
    background: var(--accent);
    color: var(--surface);
  }
  .code {
    font-size: 1.35em;
    font-weight: 780;
    line-height: 1.2;
    white-space: nowrap;
  }
  .qr {
    width: 3.5em;
    height: 3.5em;
    overflow: hidden;
    border-radius: 0.3em;
    background: #ffffff;
  }
  /* Nobody scans a phone's screen. */
  @container (orientation: portrait) and (max-width: 32rem) {
    .corner {
      grid-template-columns: auto;
    }
    .address,
    .qr {
      display: none;
    }
  }
</style>
