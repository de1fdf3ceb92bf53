<script lang="ts">
  import { valueText } from '../../../../../shared/describe/values.ts';
  import { t as mergeText } from '../../../features/merge/messages.ts';
  import Button from '../../../ui/Button.svelte';
  import SideSection from '../shell/SideSection.svelte';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import { discardedWrites, endMerge, startMerge } from './merge-moves.ts';
  import { t } from './messages.ts';
  import { mergeResultText } from '../../../features/merge/merge-text.ts';

  /** The state of the class's merge, and the ways to end it that the large button does not offer. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const { merge } = $derived(clusterConsole.classroom);
  const discarded = $derived(discardedWrites(clusterConsole));

  function toggleLoss({ detail }: MouseEvent): void {
    if (detail > 1) return;
    if (merge !== null) endMerge(clusterConsole, 'nothing');
    else if (discarded !== null) startMerge(clusterConsole, discarded.subject);
  }
</script>

{#if merge?.phase === 'open'}
  {@const [choice] = merge.options}
  <SideSection title={mergeText('section')}>
    <p class="tabular" role="status">
      <b>{mergeText('proposed', { count: merge.proposed, of: merge.students })}</b>
    </p>
    {#if choice !== undefined && merge.proposed > 0}
      <p>{t('merge.choice', { kept: valueText(choice.keep) })}</p>
    {/if}
    <p>{t('merge.hint')}</p>
    <Button wide disabled={merge.proposed === 0} onclick={() => endMerge(clusterConsole, 'own')}
      >{t('merge.own')}</Button
    >
    <Button wide tone="quiet" onclick={() => endMerge(clusterConsole, 'nothing')}>{t('merge.cancel')}</Button>
  </SideSection>
{:else if merge?.phase === 'written'}
  <SideSection title={mergeText('section')}>
    <p>{mergeResultText(merge)}</p>
    <Button wide onclick={toggleLoss}>{t('merge.hideLoss')}</Button>
  </SideSection>
{:else if merge !== null || discarded !== null}
  <Button wide onclick={toggleLoss}
    >{merge === null
      ? t(discarded?.areLost === true ? 'merge.showLost' : 'merge.showReplaced')
      : t('merge.hideLoss')}</Button
  >
{/if}

<style>
  p {
    font-size: var(--text-s);
  }
</style>
