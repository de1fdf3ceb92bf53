<script lang="ts">
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import { t } from '../messages.ts';

  /** Alerts for failures of the server's store or of this page's replay. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();
</script>

{#if clusterConsole.live.problem !== null}
  <p class="text-fail text-strong callout tint-fail" role="alert">
    {t('problem', { why: clusterConsole.live.problem })}
  </p>
{/if}
{#if clusterConsole.live.failure !== null}
  <p class="text-fail text-strong callout tint-fail" role="alert">
    {t('stopped', { why: clusterConsole.live.failure })}
  </p>
{/if}

<style>
  p {
    border: 2px solid var(--fail);
  }
</style>
