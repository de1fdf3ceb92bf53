<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { HeadlineText } from '../../round/headline.ts';
  import RoundStage from '../../boards/canvas/RoundStage.svelte';
  import { useGestures } from '../state/gestures.ts';
  import type { PhaseProps } from './phase-props.ts';
  import RoundFrame from '../round/RoundFrame.svelte';

  /** The picture, as large as it can be, under a phase's headline. */
  type Props = PhaseProps &
    Pick<ComponentProps<typeof RoundStage>, 'aside' | 'note' | 'counted' | 'showsCounts' | 'isMerged'> & {
      readonly headline: HeadlineText;
    };
  const { wall, canvas, join, headline, counted = null, ...shown }: Props = $props();

  const gestures = useGestures();
</script>

<RoundFrame {wall} {join} {headline} hasCounts isCounting={counted !== null}>
  <RoundStage
    live={wall.live}
    round={canvas}
    names={wall.live.names}
    {...shown}
    {counted}
    children={gestures()}
  />
</RoundFrame>
