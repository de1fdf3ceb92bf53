<script lang="ts">
  import { isTunnelUrl } from '../../../../shared/wire/tunnel.ts';
  import { hasLocalAddress } from './own-address.ts';
  import { lessonsWords } from './words.ts';

  /** Warns if links to this site work only on this computer, or only for now. */
  const isLocal = hasLocalAddress();
</script>

{#if isLocal}<p>{lessonsWords.share.local}</p>{/if}
{#if isTunnelUrl(location.href)}<p>{lessonsWords.share.temporary}</p>{/if}

<style>
  p {
    color: var(--info);
    font-size: var(--text-s);
    font-weight: 600;
  }
</style>
