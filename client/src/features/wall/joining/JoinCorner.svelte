<script lang="ts">
  import QrCode from '../../../ui/QrCode.svelte';
  import AddressText from './AddressText.svelte';
  import { t } from '../messages.ts';

  /** How late-comers join while the class runs: as large a QR code as there is room for, and always the code itself. */
  type Props = {
    readonly code: string;
    readonly url: string;
    readonly address: string;
    readonly isNew: boolean;
  };
  let { code, url, address, isNew }: Props = $props();
</script>

<div class="room">
  {#if url !== ''}<div class="qr"><QrCode text={url} label={t('qr', { url })} /></div>{/if}
</div>
<div class="join">
  <p translate="no" class="code">{code}</p>
  <AddressText {address} {isNew} />
</div>

<style>
  /* The room that others leave free. Many sides and keys need it all: the code is enough to join. */
  .room {
    display: grid;
    flex: 1 1 0;
    align-content: end;
    justify-content: center;
    min-height: 0;
    container-type: size;
  }
  .join {
    --address-size: min(var(--wall-text), 1.6vw);
    display: grid;
    flex: none;
    gap: 0.5vh;
    text-align: center;
  }
  .code {
    font-family: var(--font-mono);
    font-size: clamp(36px, 6vh, 72px);
    font-weight: 850;
    letter-spacing: 0.02em;
    line-height: 1;
    white-space: nowrap;
  }
  .qr {
    width: min(100cqw, 100cqh, 28vh);
    border-radius: 0.6vh;
    background: #ffffff;
  }
  @container (max-height: 150px) {
    .qr {
      display: none;
    }
  }
</style>
