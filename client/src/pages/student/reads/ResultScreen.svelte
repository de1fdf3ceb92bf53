<script lang="ts">
  import type { Snippet } from 'svelte';
  import { rightPredictionOf, type OwnReadsView } from '#shared/boards/reads/model.ts';
  import { t } from '../../../features/boards/reads/messages.ts';
  import OwnReads from '../../../features/boards/reads/OwnReads.svelte';
  import { ownHeadline, resultHeadline } from '../../../features/boards/reads/texts.ts';
  import Why from '../../../features/boards/review/Why.svelte';
  import RoundFrame from '../round/RoundFrame.svelte';

  const {
    result,
    inside,
  }: { readonly result: NonNullable<OwnReadsView['result']>; readonly inside: Snippet } = $props();

  const own = $derived(ownHeadline(result));
  const right = $derived(rightPredictionOf(result.summary));
</script>

<RoundFrame heading={own.text} tone={own.tone} buttons={inside}>
  {#if result.reads.length > 0}<OwnReads reads={result.reads} summary={result.summary} />{/if}
  <div class="text-s"><Why reasons={result.reasons} /></div>
  <p class="text-s"><b>{t('wholeClass')}</b><br />{resultHeadline(result.summary).text}</p>
  {#if right !== null && result.prediction !== null}
    <p class="text-s">{t(result.prediction === right ? 'own.right' : 'own.wrong')}</p>
  {/if}
  <p class="callout tint-accent text-s">{t('takeaway')}</p>
</RoundFrame>
