<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { finalResultOf, type RevealedRound } from '#shared/boards/canvas/final-result.ts';
  import { catchUpOf } from '#shared/boards/canvas/results.ts';
  import { isPictureHidden, type CanvasRound } from '#shared/boards/canvas/round.ts';
  import { isRevealed } from '#shared/round/phases.ts';
  import { recordedPicture } from '#client/src/diagrams/picture/recorded-picture.ts';
  import PictureStage from '#client/src/diagrams/picture/PictureStage.svelte';
  import type { LiveCluster } from '#client/src/live/live-cluster.svelte.ts';

  /** A class's picture as it is now, or at the past moment that the teacher shows. */
  type Props = Pick<
    ComponentProps<typeof PictureStage>,
    'names' | 'aside' | 'note' | 'isMerged' | 'showsCounts' | 'counted' | 'children'
  > & {
    readonly live: LiveCluster;
    readonly round: CanvasRound & RevealedRound;
  };
  const { live, round, ...rest }: Props = $props();

  const { pastView } = $derived(live);
  const simulation = $derived(pastView?.simulation ?? live.simulation);
  const shown = $derived.by(() => {
    if (pastView === null) return { picture: round.picture, isRevealed: isRevealed(round.phase) };
    const past = recordedPicture(pastView.simulation, live.entries);
    // Looking back must not give away a result that the class is still waiting for.
    const isPending = past.picture.number === round.picture.number && !isRevealed(round.phase);
    const hasCaughtUp = catchUpOf(pastView.simulation, pastView.situation, past.picture).state !== 'running';
    return { ...past, isRevealed: past.isRevealed && !isPending && hasCaughtUp };
  });
</script>

{#if simulation !== null}
  <PictureStage
    {simulation}
    revision={live.situation}
    situation={(pastView ?? live).situation}
    picture={shown.picture}
    isRevealed={shown.isRevealed}
    final={pastView === null ? finalResultOf(round, simulation) : undefined}
    phase={pastView === null ? round.phase : undefined}
    isHidden={isPictureHidden(round, shown.picture.number)}
    feed={pastView === null ? live.feed : null}
    networkView={pastView?.networkView ?? live.networkView}
    {...rest}
  />
{/if}
