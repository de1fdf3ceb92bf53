<script lang="ts">
  import QrCode from '../../../ui/QrCode.svelte';
  import AddressText from './AddressText.svelte';
  import { t } from '../messages.ts';

  /** How late-comers join while the class runs, in a line below the picture. */
  type Props = {
    readonly code: string;
    readonly url: string;
    readonly address: string;
    readonly isNew: boolean;
  };
  let { code, url, address, isNew }: Props = $props();
</script>

<div class="strip">
  {#if url !== ''}<div class="qr"><QrCode text={url} label={t('qr', { url })} /></div>{/if}
  <div>
    <p translate="no" class="code">{code}</p>
    <AddressText {address} {isNew} />
  </div>
</div>

<style>
  .strip {
    display: flex;
    flex: none;
    align-items: center;
    gap: 1.6vh;
    min-width: 0;
    /* A shared address is long, and wraps. */
    max-width: 55vw;
  }
  .strip > div:last-child {
    min-width: 0;
  }
  .qr {
    flex: none;
    width: 15vh;
    border-radius: 0.6vh;
    background: #ffffff;
  }
  .code {
    font-family: var(--font-mono);
    font-size: 5.4vh;
    font-weight: 850;
    letter-spacing: 0.02em;
    line-height: 1;
    white-space: nowrap;
  }
</style>
