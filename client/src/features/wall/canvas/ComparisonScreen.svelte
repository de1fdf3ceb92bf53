<script lang="ts">
  import { closingVotesOf } from '../../../../../shared/canvas/votes.ts';
  import ComparisonBoard from '../../canvas/comparison/ComparisonBoard.svelte';
  import WholeScreen from '../WholeScreen.svelte';
  import type { PhaseProps } from './phase-props.ts';

  const { canvas, join }: PhaseProps = $props();
</script>

<WholeScreen code={join.code}>
  <ComparisonBoard
    comparison={canvas.comparison}
    isHidden={canvas.isHidden}
    {...closingVotesOf(canvas.votes)}
  />
</WholeScreen>
