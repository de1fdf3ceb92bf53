<script lang="ts">
  import { isTunnelUrl } from '#shared/wire/tunnel.ts';
  import { hasLocalAddress } from './own-address.ts';
  import { t } from './messages.ts';

  /** Warns if links to this site work only on this computer, or only for now. */
  const isLocal = hasLocalAddress();
</script>

{#if isLocal}<p class="text-info text-strong text-s">{t('share.local')}</p>{/if}
{#if isTunnelUrl(location.href)}
  <p class="text-info text-strong text-s">
    {t('share.temporary')}
  </p>
{/if}
