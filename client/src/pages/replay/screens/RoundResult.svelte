<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { OwnPart, StoryRound } from '#shared/story/model.ts';
  import CanvasGrid from '../../../diagrams/canvas/CanvasGrid.svelte';
  import CellPicker from '../../../diagrams/canvas/CellPicker.svelte';
  import { t as canvasText } from '../../../diagrams/canvas/messages.ts';
  import { HARMFUL } from '../../../diagrams/canvas/side-marks.ts';
  import TotalSymbol from '../../../diagrams/canvas/TotalSymbol.svelte';
  import Counts from '../../../diagrams/cluster/Counts.svelte';
  import ResultView from '../../../diagrams/cluster/ResultView.svelte';
  import RoundPicture from '../../../features/story/figures/RoundPicture.svelte';
  import { t as storyText } from '../../../features/story/messages.ts';
  import { afterHeal, afterMerge, revealedTotalsOf } from '../../../features/story/round-pictures.ts';
  import type { Question } from '../../../features/story/step.ts';
  import PredictionResult from '../../../features/wall/canvas/prediction/PredictionResult.svelte';

  /** A round's stored result, laid out as the wall revealed it. */
  type Props = {
    readonly kind: string;
    readonly round: StoryRound;
    readonly own: OwnPart | null;
    readonly questions: readonly Question[];
    /** Takes the prediction's place. */
    readonly aside: Snippet | undefined;
  };
  const { kind, round, own, questions, aside }: Props = $props();

  const isMerge = $derived(kind === 'merge');
  const grid = $derived((isMerge ? afterMerge : afterHeal)(round, own));
  const label = $derived(storyText(isMerge ? 'merge.picture' : 'result.picture'));
  const sides = $derived(isMerge ? [] : revealedTotalsOf(round));
  const prediction = $derived(
    questions.findLast((one) => one.prediction !== undefined && one.votes !== null),
  );
</script>

{#snippet counts(index: number)}
  {@const { group = '', totals = [] } = sides[index] ?? {}}
  {@const rival = sides[(index + 1) % sides.length]?.group ?? ''}
  <Counts
    {group}
    counts={totals.map((total) => ({
      ...total,
      label: canvasText(`total.${total.kind}`),
      isHarm: HARMFUL.includes(total.kind),
    }))}
  >
    {#snippet symbol(total)}
      <TotalSymbol kind={total.kind} panel={{ name: group, cells: round.colours }} {rival} />
    {/snippet}
  </Counts>
{/snippet}

{#snippet votes()}
  {#if prediction !== undefined}
    <PredictionResult
      question={{ ...prediction, counts: prediction.votes?.map((one) => one.counts) ?? null }}
      isAnswerShown
    />
  {/if}
{/snippet}

<ResultView groups={sides.map(({ group }) => group)} {counts} aside={aside ?? (prediction && votes)}>
  {#if round.isHidden || grid.own.length > 0}
    <RoundPicture kind={isMerge ? 'merge' : 'result'} {round} {own} />
  {:else}
    <div role="img" aria-label={label}>
      <CanvasGrid
        size={round.picture.size}
        colours={grid.colours}
        marks={grid.marks}
        isDimmed={grid.marks.length > 0}
      />
    </div>
    <CellPicker picture={round.picture} />
  {/if}
</ResultView>
