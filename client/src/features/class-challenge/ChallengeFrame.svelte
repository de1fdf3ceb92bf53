<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { Point, ChallengeRound } from '#shared/challenges/class/round.ts';
  import { TASKS } from '#shared/challenges/tasks.ts';
  import Frame from '../frame/Frame.svelte';
  import { t } from './messages.ts';
  import { partitionText, scoreText } from './round-text.ts';

  /** The frame around the class's plot or, with a `point`, around its run. */
  type Props = Pick<ComponentProps<typeof Frame>, 'join' | 'isPage' | 'children'> & {
    readonly round: ChallengeRound;
    readonly point: Point | null;
  };
  const { round, point, ...frame }: Props = $props();

  const text = $derived(
    point === null ? partitionText(round) : `${t('wholeRun')} ${scoreText(round, point)}`,
  );
</script>

<Frame where={[t('name'), TASKS[round.challenge].title]} headline={{ text }} {...frame} />
