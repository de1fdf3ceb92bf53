<script lang="ts">
  import type { Snippet } from 'svelte';
  import { canvasSetupOf } from '#shared/boards/canvas/setups.ts';
  import Frame from '../../slides/Frame.svelte';
  import type { FrameHeadlineText } from '../../slides/FrameHeadline.svelte';
  import type { JoinDetails } from '../../slides/join-details.ts';
  import { clusterCountText } from '../clusters/shown-clusters.ts';
  import { t } from '../messages.ts';
  import type { Wall } from '../state/wall-state.svelte.ts';
  import SoundSwitch from './sound/SoundSwitch.svelte';
  import { classShare, roundNames } from './whereabouts.ts';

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
  const setup = $derived(classroom.setup ?? (simulation && canvasSetupOf(simulation.header)?.id) ?? null);
  const phase = $derived(classroom.phase ?? 'lobby');
  const isSeveral = $derived(wall.view === 'two' || wall.view === 'many');
  const isPaused = $derived.by(() => {
    if (isSeveral) return classroom.onWall.every(({ held }) => held);
    // The simulation is mutated in place, and a pause adds an entry without advancing time.
    void [live.now, live.situation, live.entries];
    return simulation?.class.held === true;
  });
  const where = $derived.by(() => {
    if (isPaused) return [t('paused')];
    if (classroom.slide !== null) return [classroom.slide.lesson.title];
    if (isSeveral) return [clusterCountText(classroom.onWall), t('students', { count: wall.students })];
    if (simulation === null) return [];
    const system = simulation.plan.system.title;
    const names = setup === null ? [system] : roundNames(setup, phase, system);
    return place === null || wall.view !== 'one' ? names : [t('clusterOf', place), ...names];
  });
  const progress = $derived(setup === null ? null : { share: classShare(setup, phase) });
  const canJoin = $derived(classroom.summary?.ended !== true);
</script>

<Frame {where} {progress} {headline} join={canJoin ? join : null} {isPaused} isPage {children}>
  {#snippet control()}<SoundSwitch />{/snippet}
</Frame>
