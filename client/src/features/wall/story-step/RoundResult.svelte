<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { OwnPart, StoryRound } from '#shared/story/model.ts';
  import CanvasGrid from '#client/src/diagrams/canvas/CanvasGrid.svelte';
  import CellPicker from '#client/src/diagrams/canvas/CellPicker.svelte';
  import ResultView from '#client/src/diagrams/cluster/ResultView.svelte';
  import StoredResult from '#client/src/diagrams/picture/StoredResult.svelte';
  import RoundPicture from '../../story/figures/RoundPicture.svelte';
  import { t as storyText } from '../../story/messages.ts';
  import { afterHeal, afterMerge } from '../../story/round-pictures.ts';
  import type { Question } from '../../story/step.ts';
  import PredictionResult from '../canvas/prediction/PredictionResult.svelte';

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
  const prediction = $derived(
    questions.findLast(
      (one) => one.prediction !== undefined && one.prediction.whatIf === undefined && one.votes !== null,
    ),
  );
</script>

{#snippet votes()}
  {#if prediction !== undefined}
    <PredictionResult
      question={{ ...prediction, counts: prediction.votes?.map((one) => one.counts) ?? null }}
      isAnswerShown
    />
  {/if}
{/snippet}

{#snippet picture()}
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
{/snippet}

{#if isMerge}
  <ResultView aside={aside ?? (prediction && votes)} children={picture} />
{:else}
  <StoredResult
    result={round}
    picture={round.picture}
    isHidden={round.isHidden}
    aside={aside ?? (prediction && votes)}
    children={picture}
  />
{/if}
