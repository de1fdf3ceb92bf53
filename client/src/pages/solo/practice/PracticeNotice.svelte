<script lang="ts">
  import { learnerStorage } from '#client/src/features/browser-data/learner-storage.ts';
  import { t } from './messages.ts';

  /** Says that practice outside homework has been reset, or will be after a reload. */
  const { wasDamaged }: { readonly wasDamaged: boolean } = $props();
</script>

{#if wasDamaged || !learnerStorage.isKept}
  <p class="callout tint-info text-xs" role="alert">{wasDamaged ? t('damaged') : t('notKept')}</p>
{/if}
