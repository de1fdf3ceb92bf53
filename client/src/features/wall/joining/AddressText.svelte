<script lang="ts">
  import { t } from '../messages.ts';

  /** The address to type, and for a while after it has changed that it is a new one. */
  type Props = { readonly address: string; readonly isNew: boolean };
  let { address, isNew }: Props = $props();
</script>

<p class={['text-strong break-anywhere', { isNew }]}>
  {#if isNew}<b>{t('newAddress')}</b>{/if}
  <span translate="no">{address}</span>
</p>

<style>
  p {
    font-size: var(--address-size, var(--wall-text));
    line-height: 1.15;
  }
  b {
    padding: 0 0.4em;
    border-radius: 0.3em;
    background: var(--accent);
    color: var(--surface);
  }
</style>
