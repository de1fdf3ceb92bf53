<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import type { HeadlineText } from '../../round/headline.ts';
  import RoundStage from '../../boards/canvas/RoundStage.svelte';
  import { useGestures } from '../state/gestures.ts';
  import type { PhaseProps } from './phase-props.ts';
  import RoundFrame from '../round/RoundFrame.svelte';

  /** The picture, as large as it can be, under a phase's headline. */
  type Props = PhaseProps &
    Pick<ComponentProps<typeof RoundStage>, 'beside' | 'counted'> & {
      readonly headline: HeadlineText;
      /** A panel beside the picture, 16em wide and about 25em high. */
      readonly aside?: Snippet | undefined;
    };
  const {
    wall,
    canvas,
    join,
    headline,
    aside,
    beside = aside === undefined ? 'both' : 'totals',
    counted = null,
  }: Props = $props();

  const gestures = useGestures();
</script>

<RoundFrame {wall} {join} {headline} isCounting={counted !== null}>
  <RoundStage
    live={wall.live}
    round={canvas}
    names={wall.live.names}
    {beside}
    {counted}
    children={gestures()}
  />
  {#if aside !== undefined}<div>{@render aside()}</div>{/if}
</RoundFrame>

<style>
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    width: 16em;
  }
</style>
