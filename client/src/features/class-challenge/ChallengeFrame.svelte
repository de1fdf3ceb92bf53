<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { Point, ChallengeRound } from '#shared/challenges/class/round.ts';
  import { TASKS } from '#shared/challenges/tasks.ts';
  import Frame from '../slides/Frame.svelte';
  import { plotWords as words } from './words.ts';

  /** The frame around the class's plot or, with a `point`, around its run. */
  type Props = Pick<ComponentProps<typeof Frame>, 'join' | 'isPage' | 'children'> & {
    readonly round: ChallengeRound;
    readonly point: Point | null;
  };
  const { round, point, ...frame }: Props = $props();

  const text = $derived(
    point === null ? words.partition(round) : `${words.wholeRun} ${words.score(round, point)}`,
  );
</script>

<Frame where={[words.name, TASKS[round.challenge].title]} headline={{ text }} {...frame} />
