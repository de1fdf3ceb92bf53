<script lang="ts">
  import type { Snippet } from 'svelte';
  import { planTitle } from '#shared/plans/plan-title.ts';
  import Frame from '../../frame/Frame.svelte';
  import type { FrameHeadlineText } from '../../frame/frame-headline.ts';
  import type { JoinDetails } from '../../frame/join-details.ts';
  import { stepName } from '../../round/step-names.ts';
  import { clusterCountText } from '../clusters/shown-clusters.ts';
  import { t } from '../messages.ts';
  import type { Wall } from '../state/wall-state.svelte.ts';
  import { t as roundText } from './messages.ts';
  import SoundSwitch from './sound/SoundSwitch.svelte';
  import { whereaboutsOf } from './whereabouts.ts';

  /** The frame around a running class: it says where the class is. */
  type Props = {
    readonly wall: Wall;
    /** Null if the content says how to join. */
    readonly join: JoinDetails | null;
    readonly headline: FrameHeadlineText;
    readonly children: Snippet;
  };
  const { wall, join, headline, children }: Props = $props();

  const { live, classroom, place } = $derived(wall);
  const { simulation } = $derived(live);
  const { plan, interlude } = $derived(classroom.summary ?? { plan: undefined, interlude: undefined });
  const { where: names, progress } = $derived(
    interlude === undefined ? whereaboutsOf(classroom, live) : { where: [], progress: null },
  );
  const isSeveral = $derived(wall.view === 'two' || wall.view === 'many');
  const isPaused = $derived.by(() => {
    if (wall.pastStep !== null) return false;
    if (isSeveral) return classroom.onWall.every(({ held }) => held);
    // The simulation is mutated in place, so it is `situation` that announces a pause.
    void live.situation;
    return simulation?.class.held === true;
  });
  const where = $derived.by(() => {
    if (isPaused) return [t('paused')];
    if (wall.pastStep !== null)
      return [roundText('lookingBack', { step: stepName(wall.pastStep) }), ...names];
    if (wall.view === 'join' && plan !== undefined) return [planTitle(plan), ...names];
    if (classroom.slide !== null) return names;
    if (isSeveral) return [clusterCountText(classroom.onWall), t('students', { count: wall.students })];
    return place === null || wall.view !== 'one' ? names : [t('clusterOf', place), ...names];
  });
  const canJoin = $derived(classroom.summary?.ended !== true);
</script>

<Frame {where} {progress} {headline} join={canJoin ? join : null} {isPaused} isPage {children}>
  {#snippet control()}<SoundSwitch />{/snippet}
</Frame>
