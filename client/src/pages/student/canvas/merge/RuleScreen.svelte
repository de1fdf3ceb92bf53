<script lang="ts">
  import type { Ruling } from '#shared/boards/canvas/merge/model.ts';
  import { t as mergeText } from '#client/src/features/boards/canvas/merge/messages.ts';
  import RoundFrame from '../../round/RoundFrame.svelte';
  import Card from './Card.svelte';
  import type { MergeProps } from './merge-props.ts';
  import MergePicture from './MergePicture.svelte';
  import { t } from './messages.ts';
  import OutcomeCard from './OutcomeCard.svelte';

  /** The class's rule, and what it cost this student. */
  const { student, view, cells, merge, pair, ruling }: MergeProps & { readonly ruling: Ruling } = $props();

  const { kept, lost, open } = $derived(merge.cost);
  const verdict = $derived.by(() => {
    if (open > 0) return { heading: t(merge.isStalled ? 'cost.stalled' : 'cost.open') };
    if (lost > 0) return { heading: t('cost.lost', { count: lost }), tone: 'fail' as const };
    return kept > 0 ? { heading: t('cost.kept'), tone: 'ok' as const } : { heading: t('cost.none') };
  });
</script>

<RoundFrame {...verdict} isResult>
  {#snippet picture()}<MergePicture {student} {view} {cells} />{/snippet}
  <Card>
    <p><b>{mergeText(`ruling.${ruling.rule}`)}</b> {mergeText(`basis.${ruling.basis}`)}</p>
    {#if open > 0 && merge.isCut}<p>{t('status.cut')}</p>{/if}
    {#if open === 0 && kept > 0}<p>{t('cost.won', { count: kept })}</p>{/if}
    {#if student.voting.lost !== null}<p>{t('vote.lost')}</p>{/if}
  </Card>
  <!-- The rule has taken over from a pair that settled nothing. -->
  {#if pair?.stage === 'settled'}<OutcomeCard {pair} />{/if}
</RoundFrame>
