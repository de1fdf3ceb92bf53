<script lang="ts">
  import { closingVotesOf, USES } from '#shared/boards/canvas/votes.ts';
  import ComparisonBoard from '../../boards/canvas/comparison/ComparisonBoard.svelte';
  import { t as savingText } from '../../story/saving/messages.ts';
  import WholeScreen from '../WholeScreen.svelte';
  import { t } from './messages.ts';
  import type { PhaseProps } from './phase-props.ts';

  const { canvas, join }: PhaseProps = $props();

  const isOver = $derived(
    USES.every((use) => canvas.votes.some(({ about, isOpen }) => about === use && !isOpen)),
  );
</script>

<WholeScreen code={join.code}>
  <ComparisonBoard
    comparison={canvas.comparison}
    isHidden={canvas.isHidden}
    {...closingVotesOf(canvas.votes)}
  />
</WholeScreen>
{#if isOver}<p role="status">{t('save', { button: savingText('save') })}</p>{/if}

<style>
  p {
    padding: 0.3em 0.8em;
    background: var(--ink);
    color: var(--on-ink);
    font-size: min(4.4vh, 2.5vw);
    font-weight: 750;
    text-align: center;
  }
</style>
